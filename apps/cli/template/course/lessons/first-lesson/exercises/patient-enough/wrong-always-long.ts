/** Ada asks only once. But if the question is lost, how long does it take until she notices? */
const patienceFor = (_delayMs: number): number => 900;
