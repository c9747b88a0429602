/** A mistake in the instructor's input. The command prints the message and ends with status 2. */
export class Refusal extends Error {}
