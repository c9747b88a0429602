const patienceFor = (delayMs: number): number => delayMs;
