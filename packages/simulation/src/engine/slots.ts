/**
 * Numbered slots for pending events. The numbers of a slot are 32 adjacent bytes, so one access to memory fetches all of
 * them: time and index as floats, and then target, source, record and kind as integers.
 */
export class Slots {
  declare private floats: Float64Array;
  declare private integers: Int32Array;
  declare private payloads: unknown[];

  constructor(count: number) {
    this.floats = new Float64Array(4 * count);
    this.integers = new Int32Array(this.floats.buffer);
    this.payloads = new Array<unknown>(count).fill(null);
  }

  get count(): number {
    return this.payloads.length;
  }

  /** Integer microseconds. */
  time(slot: number): number {
    return this.floats[slot << 2]!;
  }

  /** The index distinguishes the events of one source. */
  index(slot: number): number {
    return this.floats[(slot << 2) | 1]!;
  }

  target(slot: number): number {
    return this.integers[(slot << 3) | 4]!;
  }

  source(slot: number): number {
    return this.integers[(slot << 3) | 5]!;
  }

  /** The number of the envelope or timer in the trace. */
  record(slot: number): number {
    return this.integers[(slot << 3) | 6]!;
  }

  kind(slot: number): number {
    return this.integers[(slot << 3) | 7]!;
  }

  /** The message, timer or fault itself. */
  payload(slot: number): unknown {
    return this.payloads[slot];
  }

  fill(
    slot: number,
    time: number,
    target: number,
    source: number,
    index: number,
    kind: number,
    record: number,
    payload: unknown,
  ): void {
    const { floats, integers } = this;
    floats[slot << 2] = time;
    floats[(slot << 2) | 1] = index;
    integers[(slot << 3) | 4] = target;
    integers[(slot << 3) | 5] = source;
    integers[(slot << 3) | 6] = record;
    integers[(slot << 3) | 7] = kind;
    this.payloads[slot] = payload;
  }

  copy(from: number, to: number): void {
    this.fill(
      to,
      this.time(from),
      this.target(from),
      this.source(from),
      this.index(from),
      this.kind(from),
      this.record(from),
      this.payload(from),
    );
  }

  /** Lets the garbage collector have the payloads of the slots from `start` up to but not including `end`. */
  release(start: number, end: number): void {
    const { payloads } = this;
    for (let slot = start; slot < end; slot++) payloads[slot] = null;
  }

  /** Negative if the event in slot `a` comes before the one in slot `b` of `others`. */
  compare(a: number, others: Slots, b: number): number {
    return (
      this.time(a) - others.time(b) ||
      this.target(a) - others.target(b) ||
      this.source(a) - others.source(b) ||
      this.index(a) - others.index(b)
    );
  }

  /** Moves the payloads to a new array, because storing a new object in an old one is work for the garbage collector. */
  renew(): void {
    this.payloads = this.payloads.slice();
  }

  /** Doubles the number of slots. */
  grow(): void {
    const floats = new Float64Array(2 * this.floats.length);
    floats.set(this.floats);
    this.floats = floats;
    this.integers = new Int32Array(floats.buffer);
    this.payloads = this.payloads.concat(new Array<unknown>(this.count).fill(null));
  }
}
