import { grown } from "../../table/interner.ts";
import { absent } from "../../table/pair-table.ts";
import { StructuralHash } from "../structural-hash.ts";
import type { Transition } from "../transition-system.ts";
import { type Fields, isCopyable } from "./records.ts";
import type { Rows } from "./rows.ts";

/** A leaf begins with the number of its transitions and the number of its moves. The moves follow. */
const leafHeader = 2;

/** A move begins with two sums, the set of hidden fields that pass through, and its step. Its row follows. */
const moveHeader = 4;

/**
 * What `next` has returned for states with hidden fields. A leaf is a place in one array of integers. It lists only the
 * moves, which are the transitions that change something. The others lead to a known state, and are only counted.
 */
export class Leaves {
  private readonly rows: Rows;
  private readonly width: number;
  private readonly hash = new StructuralHash();
  private readonly after: Int32Array;
  /** The values of the state whose transitions are being written. */
  private readonly before: unknown[] = [];
  private words = new Int32Array(1024);
  private end = 0;

  constructor(rows: Rows) {
    this.rows = rows;
    this.width = rows.keys.length;
    this.after = new Int32Array(this.width);
  }

  get bytes(): number {
    return 4 * this.words.length;
  }

  transitionCount(leaf: number): number {
    return this.words[leaf]!;
  }

  moveCount(leaf: number): number {
    return this.words[leaf + 1]!;
  }

  /** The index of a move among all transitions. */
  step(leaf: number, move: number): number {
    return this.words[this.placeOf(leaf, move) + 3]!;
  }

  /** Writes the identities of the states that the moves lead to from `row`, two words for each from `start` on. */
  identify(leaf: number, row: Int32Array, identities: Int32Array, start: number): void {
    const { words, hash, width } = this;
    const { low, high } = this.rows;
    const count = this.moveCount(leaf);
    let passing = 0;
    let lowSum = 0;
    let highSum = 0;
    for (let move = 0, at = leaf + leafHeader; move < count; move++, at += moveHeader + width) {
      if (words[at + 2] !== passing) {
        passing = words[at + 2]!;
        lowSum = highSum = 0;
        for (let field = 0; field < width; field++) {
          if (((passing >> field) & 1) === 0) continue;
          lowSum = (lowSum + low[row[field]!]!) | 0;
          highSum = (highSum + high[row[field]!]!) | 0;
        }
      }
      hash.takeSums((lowSum + words[at]!) | 0, (highSum + words[at + 1]!) | 0);
      identities[start + 2 * move] = hash.low;
      identities[start + 2 * move + 1] = hash.high;
    }
  }

  /** The row that a move leads to. The next call overwrites it. */
  successor(leaf: number, move: number, row: Int32Array): Int32Array {
    const { words, width, after } = this;
    const at = this.placeOf(leaf, move) + moveHeader;
    for (let field = 0; field < width; field++) {
      const value = words[at + field]!;
      after[field] = value === absent ? row[field]! : value;
    }
    return after;
  }

  /** Whether the leaf gives the same successors for `row` as these transitions. */
  predicts(leaf: number, row: Int32Array, transitions: readonly Transition<unknown>[]): boolean {
    let move = 0;
    return (
      this.transitionCount(leaf) === transitions.length &&
      transitions.every(({ state }, step) => {
        const isMove = move < this.moveCount(leaf) && this.step(leaf, move) === step;
        return this.rows.matches(state, isMove ? this.successor(leaf, move++, row) : row);
      })
    );
  }

  /**
   * Adds a leaf. `given` is the state of `row`, with tripwires in the `hidden`
   * fields. Returns `absent` if no row can replace a successor.
   */
  add(row: Int32Array, hidden: number, given: Fields, transitions: readonly Transition<unknown>[]): number {
    const { rows, width, after, before, end: leaf } = this;
    while (this.placeOf(leaf, transitions.length) > this.words.length) this.words = grown(this.words);
    let count = 0;
    for (const key in given) before[count++] = given[key];
    let moves = 0;
    for (let step = 0; step < transitions.length; step++) {
      for (let field = 0; field < width; field++) after[field] = (hidden >> field) & 1 ? absent : row[field]!;
      const { state } = transitions[step]!;
      if (!rows.write(state, after, before)) return absent;
      if (this.stays(row, hidden)) continue;
      if (!isCopyable(state)) return absent;
      this.writeMove(this.placeOf(leaf, moves++), step);
    }
    this.words[leaf] = transitions.length;
    this.words[leaf + 1] = moves;
    this.end = this.placeOf(leaf, moves);
    return leaf;
  }

  /** Whether `after` passes the hidden fields through and has the values of `row` in the others. */
  private stays(row: Int32Array, hidden: number): boolean {
    for (let field = 0; field < this.width; field++)
      if (this.after[field] !== ((hidden >> field) & 1 ? absent : row[field])) return false;
    return true;
  }

  private writeMove(at: number, step: number): void {
    const { words, rows, after } = this;
    words[at] = words[at + 1] = words[at + 2] = 0;
    words[at + 3] = step;
    for (let field = 0; field < this.width; field++) {
      const value = (words[at + moveHeader + field] = after[field]!);
      if (value === absent) words[at + 2]! |= 1 << field;
      else {
        words[at]! += rows.low[value]!;
        words[at + 1]! += rows.high[value]!;
      }
    }
  }

  private placeOf(leaf: number, move: number): number {
    return leaf + leafHeader + move * (moveHeader + this.width);
  }
}
