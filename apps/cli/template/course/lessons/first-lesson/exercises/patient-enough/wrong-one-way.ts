/** This covers the way of the question. How does Ada learn that it has arrived? */
const patienceFor = (delayMs: number): number => delayMs + 10;
