/**
 * Work that consists of many independent parts, such as the runs of a sweep. Its result does not depend on how it is
 * divided, so parts can be computed in another worker that has run the same chain to the same point.
 */
export type Work<Result> = {
  /** The number of parts, which are numbered from 0. */
  readonly count: number;
  /**
   * The result of `count` parts, beginning with number `from`. Must be pure: it depends on nothing else and has no side
   * effects.
   */
  compute(from: number, count: number): Result;
  /** Combines the results of two sets of parts. The order and the grouping must make no difference. */
  merge(a: Result, b: Result): Result;
  /** Writes a result as text, to send it to another worker. */
  write(result: Result): string;
  read(text: string): Result;
  /**
   * For work with a single part that a team of workers can do together, such as an exploration: takes part as member
   * number `member` of `size`. The team's text, given to `read`, must have the same result as `compute`.
   */
  join?(member: number, size: number): Member;
};

/**
 * One member of a team. In each round it gets the messages of all members from the round before, and returns its own.
 * In the last round it returns the result as text, or null if a single worker must do the work. Each member spends the
 * events of the whole team.
 */
export type Member = (messages: readonly Int32Array[]) => Int32Array | string | null;

/** The input of a team member in one round. The first round has no messages. */
export type Round = {
  readonly member: number;
  readonly size: number;
  readonly messages: readonly Int32Array[];
};

/** Does the work of a long-running function of the library, in this worker or in others. */
export type Divide = <Result>(work: Work<Result>) => Result;

/** Unfinished work: the first `done` parts have the result `text` and took `events` events. */
export type Pending = {
  /** Its index among the works of the chain. */
  readonly work: number;
  readonly count: number;
  readonly done: number;
  readonly text: string;
  readonly events: number;
  /** Whether a team must do the work, from its beginning. */
  readonly isForTeam?: boolean | undefined;
};

/**
 * The result of a work that was done elsewhere. With `here`, the cell's worker does it itself, because it is short or
 * failed elsewhere.
 */
export type Answer = "here" | { readonly texts: readonly string[]; readonly events: number };

/** The outcome of some parts: their result, that they used up the budget, or that they threw an error. */
export type Part =
  | { readonly kind: "done"; readonly text: string; readonly events: number }
  | { readonly kind: "exhausted"; readonly events: number }
  | { readonly kind: "failed" };
