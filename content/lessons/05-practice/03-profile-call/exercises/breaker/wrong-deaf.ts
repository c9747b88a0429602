/**
 * When a service breaks down, the breaker opens too late. If 80% of the calls fail, how many failures can you rely
 * on among 12 calls? Do they always occur one after another?
 */
const breaker = { failures: 12, window: 40 };
