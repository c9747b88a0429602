/** Tells the host about the errors that services catch, because a `catch` can hide that a global or a method is missing. */
type CaughtListener = (error: unknown) => void;

let listener: CaughtListener | null = null;

/** From now on, the listener gets each error that reaches a `catch` or rejects a promise, unless it ends the run. */
export const listenToCaught = (next: CaughtListener): void => void (listener = next);

export const reportCaught = (error: unknown): void => listener?.(error);
