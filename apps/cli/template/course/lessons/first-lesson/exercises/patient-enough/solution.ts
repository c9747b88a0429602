const patienceFor = (delayMs: number): number => 2 * delayMs + 1;
