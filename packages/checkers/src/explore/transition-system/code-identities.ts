import { Mistake } from "@lightcone/simulation";
import { nextSpotCheck } from "../spot-checks.ts";
import type { IdentitySet } from "../table/identity-set.ts";
import { RoundTrip } from "./round-trip.ts";
import type { Transition } from "./transition-system.ts";
import { targetOf } from "./transitions-from.ts";

/** For this many states at first, the search checks that decoding restores the encoded state. */
const checkedCodes = 200;

/** A code in the first `length` numbers of `words`. Zeros fill up a code of fewer than four. */
export type StoredCode = { readonly words: Int32Array; readonly length: number };

/**
 * Identifies states by a hash of the integers that `encode` returns. Two 32-bit lanes mix the integers in different
 * ways (multiplication and rotation, as in Appleby's MurmurHash3). Zeros fill up a code of fewer than four.
 */
export class CodeIdentities<State> {
  private readonly encode: (state: State) => ArrayLike<number>;
  private readonly roundTrip: RoundTrip<State>;
  /** The number of states so far, and the number of the next one to check. */
  private taken = 0;
  private due = 0;
  low = 0;
  high = 0;
  /** The results of `sift`: the indexes of transitions, and two words for each at twice its index. */
  candidates = new Int32Array(0);
  words = new Int32Array(0);

  constructor(encode: (state: State) => ArrayLike<number>, decode: (code: readonly number[]) => State) {
    this.encode = encode;
    this.roundTrip = new RoundTrip(encode, decode);
  }

  take(state: State): void {
    if (this.due === this.taken++) this.spotCheck(state);
    const code = this.encode(state);
    let low = firstLow ^ code.length;
    let high = firstHigh;
    for (let i = 0; i < Math.max(4, code.length); i++) {
      const word = i < code.length ? integer(code[i]!, i) : 0;
      low = mixedLow(low, word);
      high = mixedHigh(high, word);
    }
    this.low = finishedLow(low, high);
    this.high = finishedHigh(this.low, high);
  }

  compareWith(): void {}

  /**
   * Identifies the targets of the transitions from a visited state, like `take`. Lists those that may be new in
   * `candidates`, and returns their number. This is the inner loop of the search, so:
   *
   * - The first four integers are read one by one. V8 then does not even allocate the list for a code of up to four.
   * - A transition that changes nothing needs neither a hash nor the table.
   * - No branch depends on the table, so the processor goes on with the next transition while it waits for memory.
   */
  sift(visited: IdentitySet, source: StoredCode, transitions: readonly Transition<State>[]): number {
    const first = this.taken;
    this.taken += transitions.length;
    while (this.due < this.taken) this.spotCheck(targetOf(transitions[this.due - first]));
    if (this.candidates.length < transitions.length) {
      this.candidates = new Int32Array(2 * transitions.length);
      this.words = new Int32Array(4 * transitions.length);
    }
    const { candidates, words } = this;
    const { words: before, length: lengthBefore } = source;
    const aBefore = before[0]!;
    const bBefore = before[1]!;
    const cBefore = before[2]!;
    const dBefore = before[3]!;
    let count = 0;
    for (let index = 0; index < transitions.length; index++) {
      const code = this.encode(targetOf(transitions[index]));
      const { length } = code;
      const a = length > 0 ? integer(code[0]!, 0) : 0;
      const b = length > 1 ? integer(code[1]!, 1) : 0;
      const c = length > 2 ? integer(code[2]!, 2) : 0;
      const d = length > 3 ? integer(code[3]!, 3) : 0;
      let change = (length ^ lengthBefore) | (a ^ aBefore) | (b ^ bBefore) | (c ^ cBefore) | (d ^ dBefore);
      for (let i = 4; i < length && change === 0; i++) change = integer(code[i]!, i) ^ before[i]!;
      if (change === 0) continue;
      let low = mixedLow(mixedLow(mixedLow(mixedLow(firstLow ^ length, a), b), c), d);
      let high = mixedHigh(mixedHigh(mixedHigh(mixedHigh(firstHigh, a), b), c), d);
      for (let i = 4; i < length; i++) {
        const word = integer(code[i]!, i);
        low = mixedLow(low, word);
        high = mixedHigh(high, word);
      }
      low = finishedLow(low, high);
      high = finishedHigh(low, high);
      words[2 * index] = low;
      words[2 * index + 1] = high;
      candidates[count] = index;
      count += visited.mayLack(low, high);
    }
    return count;
  }

  private spotCheck(state: State): void {
    this.roundTrip.check(state);
    this.due = nextSpotCheck(this.due, checkedCodes);
  }
}

const firstLow = 0x2545f491;
const firstHigh = 0x6c078965;

const integer = (word: number, place: number): number => ((word | 0) === word ? word : refuse(word, place));

function refuse(word: unknown, place: number): never {
  throw new Mistake(
    `encode returned ${String(word)} at place ${place}: a code consists of integers from -2^31 to 2^31 - 1.`,
  );
}

const mixedLow = (lane: number, word: number): number => {
  const mixed = Math.imul(lane ^ Math.imul(word, 0xcc9e2d51), 0x1b873593);
  return (mixed << 13) | (mixed >>> 19);
};

const mixedHigh = (lane: number, word: number): number => {
  const mixed = Math.imul(lane ^ Math.imul(word, 0x85ebca6b), 0xc2b2ae35);
  return (((mixed << 17) | (mixed >>> 15)) + 0x52dce729) | 0;
};

const finishedLow = (low: number, high: number): number => {
  const mixed = Math.imul(low ^ (low >>> 16) ^ (high >>> 7), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
};

const finishedHigh = (low: number, high: number): number => {
  const mixed = Math.imul(high ^ (high >>> 16) ^ low, 0xc2b2ae35);
  return mixed ^ (mixed >>> 13);
};
