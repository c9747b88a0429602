import type { Divide } from "./division/work.ts";
import type { Shown } from "./result.ts";

/**
 * Counts simulated events. `spend` throws if the budget is used up, and the host can report progress. `status`
 * describes the progress of computations that count other things, such as "412,000 states, depth 9".
 */
export type Meter = {
  spend(events: number, status?: string): void;
  /** The events that may still be spent. A search uses it to end in time with what it has found. */
  left?(): number;
  /** The seeds that failed in earlier runs of the same cell. A test of a service tries them first. */
  failingSeeds?(): readonly number[];
};

export type Exports = Readonly<Record<string, unknown>>;

/**
 * A course's own module, or code that such modules share, in the form of CommonJS. Cells import the properties of its export
 * `default`. `date` takes the place of `Date`, so that `instanceof Date` works although there is no clock.
 */
export type Script = (
  module: { exports: Exports },
  require: (name: string) => Exports,
  date: unknown,
) => void;

/**
 * The modules that cells can import, and how to draw their values. The course's library is in
 * `packages/cell-library/src/library.ts`.
 */
export type Library = {
  /** The names of all modules, if `doors` returns only those that are loaded. */
  readonly names?: readonly string[];
  /** The course's own modules, by name. They import the same modules as cells do. */
  readonly scripts?: Readonly<Record<string, Script>>;
  /** Loads modules, if the library loads them on demand. A chain that imports them may run afterwards. */
  load?(names: readonly string[]): Promise<void>;
  /**
   * The exports of each module, by the name that an import uses. Long-running functions spend their events on the
   * meter, and pass work with independent parts to `divide`.
   */
  doors(meter: Meter, divide: Divide): Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** Describes a value given to `show`, so that it can be drawn; null if the library does not know the value. */
  present(value: unknown): Shown | null;
  /**
   * Answers a question about such a value; null if the question does not apply. The meter has a new budget, as large as
   * that of the whole chain. An error becomes the answer `{ type: "refused", data: { message } }`.
   */
  answer?(value: unknown, question: unknown, meter: Meter): Shown | null;
};
