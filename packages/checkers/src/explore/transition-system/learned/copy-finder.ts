import type { Transition } from "../transition-system.ts";
import { isRecord } from "./records.ts";
import type { Rows } from "./rows.ts";
import { isObject } from "./same-data.ts";

/**
 * Looks for equal copies of pinned objects, which releases them. The states that a search keeps often share one object
 * for each value, because they descend from the state that had it first. The copies are then in the successors that
 * the search drops as duplicates.
 */
export class CopyFinder {
  private readonly rows: Rows;
  /** For each field: the number of values that are still worth a look. */
  private readonly looks: number[];

  constructor(rows: Rows) {
    this.rows = rows;
    this.looks = rows.keys.map(() => 0);
  }

  /** Allows one more look for each pinned object of a row that has no leaf. So looking costs less than the rows did. */
  want(row: Int32Array): void {
    const { rows, looks } = this;
    for (let field = 0; field < looks.length; field++) if (rows.isPinnedObject(row[field]!)) looks[field]!++;
  }

  /** Looks at the objects that the transitions of a state put into the wanted fields. */
  search(state: unknown, transitions: readonly Transition<unknown>[]): void {
    const { rows, looks } = this;
    for (let field = 0; field < looks.length; field++) {
      if (looks[field]! <= 0 || !isRecord(state)) continue;
      const key = rows.keys[field]!;
      const before = state[key];
      for (const { state: after } of transitions) {
        const value = isObject(after) ? after[key] : null;
        if (value === before || !isObject(value)) continue;
        looks[field]!--;
        rows.meet(field, value);
      }
    }
  }
}
