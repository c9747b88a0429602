import { grown } from "../../table/interner.ts";
import type { Transition } from "../transition-system.ts";
import { targetOf } from "../transitions-from.ts";
import { finishedHigh, finishedLow, firstHigh, firstLow, integer, mixedHigh, mixedLow } from "./code-hash.ts";

/** A code in the first `length` numbers of `words`. Zeros fill up a code of fewer than four. */
type Code = { readonly words: Int32Array; readonly length: number };

/**
 * The codes and identities of the successors of several states. The codes are copies, so `next` and `encode` may reuse
 * whatever they return.
 */
export class Successors<State> {
  count = 0;
  /** Two words for each successor, the same as from `CodeIdentities`. */
  identities: Int32Array = new Int32Array(2 * 256);
  /** For each successor, the index in `records` of its step, which is followed by the code's length and its integers. */
  starts: Int32Array = new Int32Array(256);
  records: Int32Array = new Int32Array(2_048);
  private written = 0;
  /**
   * A direct-mapped cache of the lanes of recent successors. A search mostly meets states again that it has just met, and
   * these need not go to the large table. An empty slot must match nothing: a low lane of 0 belongs into the first slot,
   * and one of 1 does not.
   */
  private readonly recent = new Int32Array(2 << 12).fill(1, 0, 1);
  private readonly encode: (state: State) => ArrayLike<number>;

  constructor(encode: (state: State) => ArrayLike<number>) {
    this.encode = encode;
  }

  clear(): void {
    this.count = this.written = 0;
  }

  /**
   * Adds the targets of the transitions from a state, except those that equal the state or were added recently. This is
   * the inner loop of the search, so:
   *
   * - The first four integers are read one by one. V8 then does not even allocate the list for a code of up to four.
   * - It calls few functions, and those by local names. V8 checks a top-level name at every call.
   */
  add({ words: before, length: lengthBefore }: Code, transitions: readonly Transition<State>[]): void {
    const { encode, recent } = this;
    const mask = recent.length - 2;
    const aBefore = before[0]!;
    const bBefore = before[1]!;
    const cBefore = before[2]!;
    const dBefore = before[3]!;
    const toLow = mixedLow;
    const toHigh = mixedHigh;
    for (let step = 0; step < transitions.length; step++) {
      const transition = transitions[step];
      if (transition === undefined || transition === null || transition.label === undefined)
        targetOf(transition);
      const code = encode(transition!.state);
      const { length } = code;
      const a = length > 0 ? code[0]! : 0;
      const b = length > 1 ? code[1]! : 0;
      const c = length > 2 ? code[2]! : 0;
      const d = length > 3 ? code[3]! : 0;
      if ((a | 0) !== a || (b | 0) !== b || (c | 0) !== c || (d | 0) !== d) [a, b, c, d].forEach(integer);
      let change = (length ^ lengthBefore) | (a ^ aBefore) | (b ^ bBefore) | (c ^ cBefore) | (d ^ dBefore);
      for (let i = 4; i < length && change === 0; i++) change = integer(code[i]!, i) ^ before[i]!;
      if (change === 0) continue;
      let low = toLow(toLow(toLow(toLow(firstLow ^ length, a), b), c), d);
      let high = toHigh(toHigh(toHigh(toHigh(firstHigh, a), b), c), d);
      for (let i = 4; i < length; i++) {
        const word = integer(code[i]!, i);
        low = toLow(low, word);
        high = toHigh(high, word);
      }
      const slot = (low << 1) & mask;
      if (recent[slot] === low && recent[slot | 1] === high) continue;
      const { count, written } = this;
      if (count === this.starts.length || written + length + 6 > this.records.length) this.makeRoom(length);
      const { identities, records } = this;
      recent[slot] = low;
      recent[slot | 1] = high;
      identities[count << 1] = low = finishedLow(low, high);
      identities[(count << 1) | 1] = finishedHigh(low, high);
      this.starts[count] = written;
      records[written] = step;
      records[written + 1] = length;
      records[written + 2] = a;
      records[written + 3] = b;
      records[written + 4] = c;
      records[written + 5] = d;
      for (let i = 4; i < length; i++) records[written + 2 + i] = code[i]!;
      this.count = count + 1;
      this.written = written + 2 + Math.max(4, length);
    }
  }

  /** Makes room for one more successor with a code of this length. */
  private makeRoom(length: number): void {
    while (this.written + length + 6 > this.records.length) this.records = grown(this.records);
    if (this.count < this.starts.length) return;
    this.starts = grown(this.starts);
    this.identities = grown(this.identities);
  }
}
