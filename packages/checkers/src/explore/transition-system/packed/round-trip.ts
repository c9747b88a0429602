import { Mistake } from "@lightcone/simulation";
import { StructuralHash } from "../structural-hash.ts";

/** Checks that decoding restores an encoded state. Otherwise the search would explore a different system. */
export class RoundTrip<State> {
  private readonly encode: (state: State) => ArrayLike<number>;
  private readonly decode: (code: readonly number[]) => State;
  private readonly hash = new StructuralHash();

  constructor(encode: (state: State) => ArrayLike<number>, decode: (code: readonly number[]) => State) {
    this.encode = encode;
    this.decode = decode;
  }

  /** Throws a `Mistake` if the state comes back changed. A state that is not plain data cannot be compared, and passes. */
  check(state: State): void {
    const { hash } = this;
    const decoded = this.decode(Array.prototype.slice.call(this.encode(state)) as number[]);
    if (hasSameFields(state, decoded) || !hash.take(state)) return;
    const { low, high } = hash;
    if (hash.take(decoded) && (hash.low !== low || hash.high !== high))
      throw new Mistake(
        `decode(encode(state)) is another state: ${JSON.stringify(state)} became ${JSON.stringify(decoded)}. Encode every part of the state.`,
      );
  }
}

/** Whether two records have identical values under the same keys. Most packed states pass this quick test. */
function hasSameFields(one: unknown, other: unknown): boolean {
  if (!isRecord(one) || !isRecord(other)) return false;
  let count = 0;
  for (const key in one) {
    if (one[key] !== other[key]) return false;
    count++;
  }
  return count === Object.keys(other).length;
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && value.constructor === Object;
