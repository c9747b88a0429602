/**
 * The kinds of pending events: a fault strikes, a node starts, a message arrives, a timer fires, a write is on disk, a
 * busy node is free again.
 */
export const kinds = { fault: 0, start: 1, message: 2, timer: 3, synced: 4, wake: 5 } as const;
export type Kind = (typeof kinds)[keyof typeof kinds];

const firstSlots = Int32Array.from({ length: 16 }, (_, slot) => slot);

/**
 * The pending events, earliest first. Events at the same time are ordered by (target, source, index), so the order
 * depends only on the events themselves. The queue is a binary heap of (time, slot) in typed arrays. The other columns
 * of an event are stored by slot and compared only if times are equal. Popping an event leaves a hole at the root,
 * which the next push fills, so an event that causes one other event costs a single descent.
 */
export class EventQueue {
  /** Columns by slot. The index distinguishes the events of one source. */
  target = new Int32Array(16);
  source = new Int32Array(16);
  index = new Float64Array(16);
  kind = new Uint8Array(16);
  /** The number of the envelope or timer in the trace, and the message or timer itself. */
  record = new Int32Array(16);
  payload: unknown[] = new Array(16).fill(null);
  /** The number of pending events. */
  size = 0;
  /** The time of the event that was popped last, in integer microseconds. */
  now = 0;
  /** By position in the heap. Unused positions are infinite, so a missing child is never earlier than an existing one. */
  private times = new Float64Array(17).fill(Infinity);
  private slots = firstSlots.slice();
  /** Whether the root is empty after a pop. Positions 0 to `size` are then in use. */
  private hasHole = false;

  push(
    time: number,
    target: number,
    source: number,
    index: number,
    kind: Kind,
    record: number,
    payload: unknown,
  ): void {
    if (this.size === this.slots.length) this.grow();
    const place = this.hasHole ? 0 : this.size;
    const slot = this.slots[place]!; // the free slots are stored after the heap
    this.target[slot] = target;
    this.source[slot] = source;
    this.index[slot] = index;
    this.kind[slot] = kind;
    this.record[slot] = record;
    this.payload[slot] = payload;
    this.size++;
    if (this.hasHole) {
      this.hasHole = false;
      this.sink(time, slot);
    } else this.rise(place, time, slot);
  }

  /** The time of the earliest event; Infinity if there is none. */
  nextTime(): number {
    if (this.hasHole) this.closeHole();
    return this.times[0]!;
  }

  /** Removes the earliest event and returns its slot. The columns of the slot stay readable until the next `push`. */
  pop(): number {
    if (this.hasHole) this.closeHole();
    this.now = this.times[0]!;
    this.size--;
    this.hasHole = true;
    return this.slots[0]!;
  }

  /** Moves the last event into the hole at the root. */
  private closeHole(): void {
    this.hasHole = false;
    const { times, slots, size } = this;
    const free = slots[0]!;
    const [time, slot] = [times[size]!, slots[size]!];
    times[size] = Infinity;
    slots[size] = free;
    if (size > 0) this.sink(time, slot);
  }

  /** Compares two events that are due at the same time. */
  private isBefore(a: number, b: number): boolean {
    const { target, source, index } = this;
    if (target[a]! !== target[b]!) return target[a]! < target[b]!;
    if (source[a]! !== source[b]!) return source[a]! < source[b]!;
    return index[a]! < index[b]!;
  }

  private rise(hole: number, time: number, slot: number): void {
    const { times, slots } = this;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = times[parent]!;
      if (time > above || (time === above && !this.isBefore(slot, slots[parent]!))) break;
      times[hole] = above;
      slots[hole] = slots[parent]!;
      hole = parent;
    }
    times[hole] = time;
    slots[hole] = slot;
  }

  /** Moves an event from the root down to its position. */
  private sink(time: number, slot: number): void {
    const { times, slots, size } = this;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      const left = times[child]!;
      const right = times[child + 1]!;
      child += Number(right < left); // arithmetic instead of a branch, which the processor could not predict
      if (right === left && child + 1 < size && this.isBefore(slots[child + 1]!, slots[child]!)) child++;
      const below = times[child]!;
      if (time < below || (time === below && this.isBefore(slot, slots[child]!))) break;
      times[hole] = below;
      slots[hole] = slots[child]!;
      hole = child;
    }
    times[hole] = time;
    slots[hole] = slot;
  }

  private grow(): void {
    const old = this.slots.length;
    const wider = <A extends { set(from: A): void }>(
      make: new (length: number) => A,
      from: A,
      more = 0,
    ): A => {
      const column = new make(2 * old + more);
      column.set(from);
      return column;
    };
    this.target = wider(Int32Array, this.target);
    this.source = wider(Int32Array, this.source);
    this.index = wider(Float64Array, this.index);
    this.kind = wider(Uint8Array, this.kind);
    this.record = wider(Int32Array, this.record);
    this.times = wider(Float64Array, this.times, 1).fill(Infinity, old);
    this.slots = wider(Int32Array, this.slots);
    for (let slot = old; slot < 2 * old; slot++) {
      this.slots[slot] = slot;
      this.payload.push(null);
    }
  }
}
