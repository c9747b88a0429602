/** The key of a free slot. */
const empty = 0x7fff_ffff;
const noSlot = -1;
const leastLeaves = 32;
/** The rounding is chosen again after this many removals per leaf, which keeps its cost per event small. */
const removalsPerLeaf = 8;
/** The bytes of one slot in all typed arrays. */
const bytesPerSlot = 41;

/**
 * Events in a tournament tree (Knuth, volume 3, section 5.4.1). Each leaf is the slot of one event, and each inner node
 * holds the earlier of its children. The path from a leaf to the root is known in advance, so unlike a heap the tree needs
 * no branch that the processor cannot predict.
 *
 * A node is one integer, the key: a rounded time in the high bits and the slot in the low bits. If two rounded times are
 * equal, the columns decide. The rounding therefore affects only speed, never the order.
 */
export class EventTree {
  /** Columns by slot. Times are integer microseconds, and the index distinguishes the events of one source. */
  declare time: Float64Array;
  declare target: Int32Array;
  declare source: Int32Array;
  declare index: Float64Array;
  declare kind: Uint8Array;
  /** The number of the envelope or timer in the trace, and the message or timer itself. */
  declare record: Int32Array;
  readonly payload: unknown[] = new Array(leastLeaves).fill(null);
  /** The number of events in the tree. They occupy any slots below `leaves`, which is a power of two. */
  protected count = 0;
  private leaves = 0;
  /** The root is at 1, the children of node n are at 2n and 2n + 1, and the leaf of a slot is at `leaves + slot`. */
  declare private keys: Int32Array;
  /** The free slots, from position `count` on. */
  declare private free: Int32Array;
  /** The slot that was removed last, while its key is still in the tree. If an event reuses it, one pass serves both. */
  private hole = noSlot;
  /** A time is rounded to `(time - origin) * scale`, but at most to `latest`. */
  private origin = 0;
  private scale = 1;
  private latest = 0;
  /** The rounding expects the next `countdown` removals to take `span` microseconds, and is then chosen again. */
  private span = 0;
  private countdown = removalsPerLeaf * leastLeaves;

  constructor() {
    this.allocate(2 * leastLeaves);
    this.reset(0);
  }

  protected insert(
    time: number,
    target: number,
    source: number,
    index: number,
    kind: number,
    record: number,
    payload: unknown,
  ): void {
    const slot = this.hole === noSlot ? this.freeSlot() : this.hole;
    this.hole = noSlot;
    this.time[slot] = time;
    this.target[slot] = target;
    this.source[slot] = source;
    this.index[slot] = index;
    this.kind[slot] = kind;
    this.record[slot] = record;
    this.payload[slot] = payload;
    this.count++;
    this.replay(slot, this.keyOf(slot, time));
  }

  /** The slot of the earliest event. The tree must have one. */
  protected first(): number {
    if (this.hole !== noSlot) this.closeHole();
    return this.keys[1]! & (this.leaves - 1);
  }

  /** Removes the earliest event and returns its slot. */
  protected removeFirst(): number {
    const slot = this.first();
    if (--this.countdown === 0) this.round(this.time[slot]!, this.time[slot]! - this.origin);
    this.count--;
    return (this.hole = slot);
  }

  /** The slots of all events. */
  protected slots(): number[] {
    if (this.hole !== noSlot) this.closeHole();
    const { keys, leaves } = this;
    return Array.from({ length: leaves }, (_, slot) => slot).filter((slot) => keys[leaves + slot] !== empty);
  }

  /** Keeps only the first `count` slots as events. If there are any, `round` must be called next. */
  protected reset(count: number): void {
    let leaves = leastLeaves;
    while (leaves <= count) leaves *= 2;
    if (leaves > this.time.length) this.grow(leaves);
    while (this.payload.length < leaves) this.payload.push(null);
    const { keys, free } = this;
    this.count = count;
    this.hole = noSlot;
    this.leaves = leaves;
    this.latest = Math.floor(empty / leaves) - 1;
    for (let slot = 0; slot < leaves; slot++) {
      keys[slot] = empty;
      keys[leaves + slot] = slot < count ? slot : empty;
      free[slot] = slot;
    }
  }

  /** Computes all keys again, for events from the time `origin` on. The rounding has room for four times `span`. */
  protected round(origin: number, span: number): void {
    const { keys, leaves, time } = this;
    this.origin = origin;
    this.span = span;
    this.scale = span > 0 ? Math.min(1, this.latest / (4 * span)) : 1;
    this.countdown = removalsPerLeaf * leaves;
    for (let slot = 0; slot < leaves; slot++)
      if (keys[leaves + slot] !== empty) keys[leaves + slot] = this.keyOf(slot, time[slot]!);
    for (let node = leaves - 1; node > 0; node--)
      keys[node] = this.earlier(keys[2 * node]!, keys[2 * node + 1]!);
  }

  private freeSlot(): number {
    if (this.count === this.leaves) {
      this.reset(this.count);
      this.round(this.origin, 2 * this.span);
    }
    return this.free[this.count]!;
  }

  private closeHole(): void {
    this.replay(this.hole, empty);
    this.free[this.count] = this.hole;
    this.hole = noSlot;
  }

  private keyOf(slot: number, time: number): number {
    const rounded = (time - this.origin) * this.scale;
    return (
      Math.imul(rounded < this.latest ? (rounded > 0 ? rounded | 0 : 0) : this.latest | 0, this.leaves) | slot
    );
  }

  /** Gives a leaf a new key and replays its matches up to the root. A loop that does not resolve ties is faster. */
  private replay(slot: number, key: number): void {
    const { keys, leaves } = this;
    key |= 0;
    for (let node = leaves | slot; node > 1; node >>= 1) {
      keys[node] = key;
      const other = keys[node ^ 1]!;
      if ((key ^ other) < leaves && other !== empty) return this.replayWithTies(node, key);
      key = smaller(key, other);
    }
    keys[1] = key;
  }

  private replayWithTies(from: number, key: number): void {
    const { keys } = this;
    for (let node = from; node > 1; node >>= 1) {
      keys[node] = key;
      key = this.earlier(key, keys[node ^ 1]!);
    }
    keys[1] = key;
  }

  /** The key of the earlier one of two events. */
  private earlier(keyA: number, keyB: number): number {
    const { time, target, source, index, leaves } = this;
    if ((keyA ^ keyB) >= leaves || keyB === empty) return smaller(keyA, keyB);
    const a = keyA & (leaves - 1);
    const b = keyB & (leaves - 1);
    const order =
      time[a]! - time[b]! || target[a]! - target[b]! || source[a]! - source[b]! || index[a]! - index[b]!;
    return order < 0 ? keyA : keyB;
  }

  private grow(slots: number): void {
    const { time, index, target, source, record, kind } = this;
    this.allocate(slots);
    this.time.set(time);
    this.index.set(index);
    this.target.set(target);
    this.source.set(source);
    this.record.set(record);
    this.kind.set(kind);
  }

  /** The arrays share one buffer, because allocating a buffer is the largest cost of creating a queue. */
  private allocate(slots: number): void {
    const buffer = new ArrayBuffer(bytesPerSlot * slots);
    this.time = new Float64Array(buffer, 0, slots);
    this.index = new Float64Array(buffer, 8 * slots, slots);
    this.keys = new Int32Array(buffer, 16 * slots, 2 * slots);
    this.free = new Int32Array(buffer, 24 * slots, slots);
    this.target = new Int32Array(buffer, 28 * slots, slots);
    this.source = new Int32Array(buffer, 32 * slots, slots);
    this.record = new Int32Array(buffer, 36 * slots, slots);
    this.kind = new Uint8Array(buffer, 40 * slots, slots);
  }
}

/** The smaller of two keys. `Math.min` would compile to a branch. */
function smaller(a: number, b: number): number {
  const difference = (b - a) | 0;
  return (a + (difference & (difference >> 31))) | 0;
}
