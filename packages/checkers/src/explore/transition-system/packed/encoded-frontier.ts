import type { Found } from "../../search/found.ts";
import type { Frontier } from "../frontier.ts";

/** Keeps the code of each state in the store. Zigzag encoding lets small numbers take one byte, negative ones too. */
export class EncodedFrontier<State> implements Frontier<State> {
  readonly bytes = 0;
  private readonly encode: (state: State) => ArrayLike<number>;
  private readonly decode: (code: readonly number[]) => State;
  private row = new Int32Array(64);

  constructor(encode: (state: State) => ArrayLike<number>, decode: (code: readonly number[]) => State) {
    this.encode = encode;
    this.decode = decode;
  }

  put(found: Found, parent: number, step: number, state: State): number {
    const code = this.encode(state);
    if (code.length > this.row.length) this.row = new Int32Array(2 * code.length);
    for (let i = 0; i < code.length; i++) this.row[i] = (code[i]! << 1) ^ (code[i]! >> 31);
    return found.keep(parent, step, this.row, code.length);
  }

  take(found: Found, place: number): State {
    const { row } = this;
    const length = found.store.read(place, row);
    const code: number[] = [];
    for (let i = 0; i < length; i++) code.push((row[i]! >>> 1) ^ -(row[i]! & 1));
    return this.decode(code);
  }
}
