/** A failure that the user can fix. The command prints its message without a stack trace. */
export class Problem extends Error {}
