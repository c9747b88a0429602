import { Slots } from "./slots.ts";

/** The key of a free slot. */
const empty = 0x7fff_ffff;
const noSlot = -1;
const leastLeaves = 32;
/** The rounding is chosen again after this many removals per leaf, which keeps its cost per event small. */
const removalsPerLeaf = 8;

/**
 * Events in a tournament tree (Knuth, volume 3, section 5.4.1). Each leaf is the slot of one event, and each inner node
 * holds the earlier of its children. The path from a leaf to the root is known in advance, so unlike a heap the tree needs
 * no branch that the processor cannot predict.
 *
 * A node is one integer, the key: a rounded time in the high bits and the slot in the low bits. If two rounded times are
 * equal, the events are compared in full. The rounding therefore affects only speed, never the order.
 */
export class EventTree {
  readonly slots = new Slots(leastLeaves);
  /** The number of events in the tree. They occupy any slots below `leaves`, which is a power of two. */
  protected count = 0;
  private leaves = leastLeaves;
  /** The root is at 1, the children of node n are at 2n and 2n + 1, and the leaf of a slot is at `leaves + slot`. */
  private keys = new Int32Array(2 * leastLeaves).fill(empty);
  /** The free slots below `count + free.length`. All later slots are free too. */
  private readonly free: number[] = [];
  /** The slot that was removed last, while its key is still in the tree. If an event reuses it, one pass serves both. */
  private hole = noSlot;
  /** A time is rounded to `(time - origin) * scale`, but at most to `latest`. */
  private origin = 0;
  private scale = 1;
  private latest = latestFor(leastLeaves);
  /** The rounding expects the next `countdown` removals to take `span` microseconds, and is then chosen again. */
  private span = 0;
  private countdown = removalsPerLeaf * leastLeaves;

  /** The slot for the next event. The caller fills it and then calls `insert`. */
  protected freeSlot(): number {
    const { hole } = this;
    if (hole === noSlot) return this.unusedSlot();
    this.hole = noSlot;
    return hole;
  }

  protected insert(slot: number, time: number): void {
    this.count++;
    this.replay(slot, this.keyOf(slot, time));
  }

  /** The slot of the earliest event. The tree must have one. */
  first(): number {
    if (this.hole !== noSlot) this.closeHole();
    return this.keys[1]! & (this.leaves - 1);
  }

  /** Removes the event that `first` returned. */
  remove(slot: number): void {
    if (--this.countdown === 0) this.roundFrom(this.slots.time(slot));
    this.count--;
    this.hole = slot;
  }

  /** Sorts in a slot that was filled with another event. This is faster than `remove` and `insert`. */
  move(slot: number, time: number): void {
    this.replay(slot, this.keyOf(slot, time));
  }

  /** Counts moves as removals, so that the rounding keeps up with the time. */
  countMoves(moves: number, now: number): void {
    if ((this.countdown -= moves) <= 0) this.roundFrom(now);
  }

  private roundFrom(now: number): void {
    this.slots.renew();
    this.round(now, now - this.origin);
  }

  /** Computes all keys again, for events from the time `origin` on. The rounding has room for four times `span`. */
  private round(origin: number, span: number): void {
    const { keys, leaves, slots } = this;
    this.origin = origin;
    this.span = span;
    this.scale = span > 0 ? Math.min(1, this.latest / (4 * span)) : 1;
    this.countdown = removalsPerLeaf * leaves;
    for (let slot = 0; slot < leaves; slot++)
      if (keys[leaves + slot] !== empty) keys[leaves + slot] = this.keyOf(slot, slots.time(slot));
    for (let node = leaves - 1; node > 0; node--)
      keys[node] = this.earlier(keys[2 * node]!, keys[2 * node + 1]!);
  }

  private unusedSlot(): number {
    if (this.count === this.leaves) this.grow();
    return this.free.pop() ?? this.count;
  }

  private closeHole(): void {
    this.replay(this.hole, empty);
    this.free.push(this.hole);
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
    const { slots, leaves } = this;
    if ((keyA ^ keyB) >= leaves || keyB === empty) return smaller(keyA, keyB);
    return slots.compare(keyA & (leaves - 1), slots, keyB & (leaves - 1)) < 0 ? keyA : keyB;
  }

  /** Doubles the leaves of a full tree. */
  private grow(): void {
    const leaves = (this.leaves *= 2);
    this.slots.grow();
    this.keys = new Int32Array(2 * leaves).fill(empty, leaves + this.count);
    this.latest = latestFor(leaves);
    this.round(this.origin, 2 * this.span);
  }
}

/** The largest rounded time that fits into a key. */
const latestFor = (leaves: number): number => Math.floor(empty / leaves) - 1;

/** The smaller of two keys. `Math.min` would compile to a branch. */
function smaller(a: number, b: number): number {
  const difference = (b - a) | 0;
  return (a + (difference & (difference >> 31))) | 0;
}
