import { nextSpotCheck } from "../../spot-checks.ts";
import type { Transition } from "../transition-system.ts";
import { targetOf } from "../transitions-from.ts";
import { finishedHigh, finishedLow, firstHigh, firstLow, integer, mixedHigh, mixedLow } from "./code-hash.ts";
import { RoundTrip } from "./round-trip.ts";

/** For this many states at first, the search checks that decoding restores the encoded state. */
const checkedCodes = 200;

/** Identifies states by a hash of the integers that `encode` returns. */
export class CodeIdentities<State> {
  readonly encode: (state: State) => ArrayLike<number>;
  private readonly roundTrip: RoundTrip<State>;
  /** The number of states so far, and the number of the next one to check. */
  private taken = 0;
  private due = 0;
  low = 0;
  high = 0;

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

  /** Makes the spot checks that `take` would make for the targets of these transitions. */
  spotCheckAll(transitions: readonly Transition<State>[]): void {
    const first = this.taken;
    this.taken += transitions.length;
    while (this.due < this.taken) this.spotCheck(targetOf(transitions[this.due - first]));
  }

  private spotCheck(state: State): void {
    this.roundTrip.check(state);
    this.due = nextSpotCheck(this.due, checkedCodes);
  }
}
