const patienceFor = (delayMs: number): number => 2.5 * delayMs;
