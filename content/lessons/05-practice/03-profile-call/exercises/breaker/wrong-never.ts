/**
 * Your window contains fewer calls than must fail in it, so the breaker never opens. What does each of the two
 * numbers count?
 */
const breaker = { failures: 10, window: 5 };
