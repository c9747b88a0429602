import type { Found } from "../../search/found.ts";
import { RecordQueue } from "../../table/record-queue.ts";
import type { Frontier } from "../frontier.ts";

const nothing = new Int32Array(0);

/**
 * Keeps the code of each waiting state. The store holds a code in few bytes, but slowly and for good. So in a
 * breadth-first search, a code of up to four integers waits in a queue instead.
 */
export class EncodedFrontier<State> implements Frontier<State> {
  /** The code of the state that was taken last, in the first `length` numbers. Zeros fill up fewer than four. */
  words = new Int32Array(64);
  length = 0;
  /** The number of states in the queue. */
  queued = 0;
  /** A record is the length of a code, and then four integers or its place in the store. */
  private readonly queue: RecordQueue | null;
  private readonly encode: (state: State) => ArrayLike<number>;
  private readonly decode: (code: readonly number[]) => State;
  private row = new Int32Array(64);

  constructor(
    encode: (state: State) => ArrayLike<number>,
    decode: (code: readonly number[]) => State,
    isBreadthFirst: boolean,
  ) {
    this.encode = encode;
    this.decode = decode;
    this.queue = isBreadthFirst ? new RecordQueue() : null;
  }

  get bytes(): number {
    return this.queue?.bytes ?? 0;
  }

  put(found: Found, parent: number, step: number, state: State): number {
    const code = this.encode(state);
    if (code.length > this.row.length) this.row = new Int32Array(2 * code.length);
    const { row } = this;
    for (let i = 0; i < code.length || i < 4; i++) row[i] = i < code.length ? code[i]! : 0;
    return this.putCode(found, parent, step, row, 0, code.length);
  }

  /** Like `put`, for a state whose code is a part of an array. Zeros must fill up a code of fewer than four. */
  putCode(
    found: Found,
    parent: number,
    step: number,
    words: Int32Array,
    start: number,
    length: number,
  ): number {
    const { queue } = this;
    if (queue === null || length > 4) return this.store(found, parent, step, words, start, length);
    const at = queue.add(5);
    const { writing } = queue;
    writing[at] = length;
    writing[at + 1] = words[start]!;
    writing[at + 2] = words[start + 1]!;
    writing[at + 3] = words[start + 2]!;
    writing[at + 4] = words[start + 3]!;
    this.queued++;
    return found.keep(parent, step, nothing, 0);
  }

  /** A breadth-first search gets the first state of the queue, whatever the place. */
  take(found: Found, place: number): State {
    const { queue, words } = this;
    if (queue === null) return this.load(found, place);
    queue.advance();
    const { reading, head } = queue;
    const length = reading[head]!;
    this.queued--;
    queue.head = head + (length > 4 ? 2 : 5);
    if (length > 4) return this.load(found, reading[head + 1]!);
    words[0] = reading[head + 1]!;
    words[1] = reading[head + 2]!;
    words[2] = reading[head + 3]!;
    words[3] = reading[head + 4]!;
    return this.stateOf(words, 0, (this.length = length));
  }

  /** Decodes a part of an array. V8 need not allocate a list that is written out. */
  stateOf(words: Int32Array, start: number, length: number): State {
    if (length === 1) return this.decode([words[start]!]);
    if (length === 2) return this.decode([words[start]!, words[start + 1]!]);
    if (length === 3) return this.decode([words[start]!, words[start + 1]!, words[start + 2]!]);
    if (length === 4)
      return this.decode([words[start]!, words[start + 1]!, words[start + 2]!, words[start + 3]!]);
    const code = new Array<number>(length);
    for (let i = 0; i < length; i++) code[i] = words[start + i]!;
    return this.decode(code);
  }

  private store(
    found: Found,
    parent: number,
    step: number,
    words: Int32Array,
    start: number,
    length: number,
  ): number {
    if (length > this.row.length) this.row = new Int32Array(2 * length);
    const { row, queue } = this;
    for (let i = 0; i < length; i++) {
      const value = words[start + i]!;
      row[i] = (value << 1) ^ (value >> 31); // zigzag encoding: small numbers take one byte, negative ones too
    }
    const place = found.keep(parent, step, row, length);
    if (queue === null) return place;
    const at = queue.add(2);
    queue.writing[at] = length;
    queue.writing[at + 1] = place;
    this.queued++;
    return place;
  }

  private load(found: Found, place: number): State {
    if (this.words.length < this.row.length) this.words = new Int32Array(this.row.length);
    const { words } = this;
    const length = (this.length = found.store.read(place, words));
    for (let i = 0; i < length; i++) words[i] = (words[i]! >>> 1) ^ -(words[i]! & 1);
    for (let i = length; i < 4; i++) words[i] = 0;
    return this.stateOf(words, 0, length);
  }
}
