/** A problem that the user can correct. The message says where it is and what to do. */
export class SweepError extends Error {}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
