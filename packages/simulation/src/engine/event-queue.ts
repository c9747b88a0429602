import { Backlog } from "./backlog.ts";
import { EventTree } from "./event-tree.ts";

/**
 * The kinds of pending events: a fault strikes, a node starts, a message arrives, a timer fires, a write is on disk, a
 * busy node is free again.
 */
export const kinds = { fault: 0, start: 1, message: 2, timer: 3, synced: 4, wake: 5 } as const;
export type Kind = (typeof kinds)[keyof typeof kinds];

/** A tree with this many events still fits into the processor's cache. */
const mostInTree = 2_048;
/** The tree takes up to this many events at once from a large backlog. */
const batch = 255;

/**
 * The pending events, earliest first. Events at the same time are ordered by (target, source, index), so the order
 * depends only on the events themselves.
 *
 * A tournament tree orders the events, and most runs need nothing else. If the tree gets too large, its events move to a
 * backlog, which returns them in small batches. Every event in the tree is earlier than every event in the backlog.
 */
export class EventQueue extends EventTree {
  /** The time of the event that was popped last, in integer microseconds. */
  now = 0;
  /** Null if the tree has all events. */
  private backlog: Backlog | null = null;
  /** How many more events a full tree accepts. A batch of equal times can fill it, and must not move back at once. */
  private allowance = 0;

  /** The number of pending events. */
  get size(): number {
    return this.count + (this.backlog?.size ?? 0);
  }

  push(
    time: number,
    target: number,
    source: number,
    index: number,
    kind: Kind,
    record: number,
    payload: unknown,
  ): void {
    const { backlog } = this;
    if (backlog !== null && time >= backlog.earliest)
      backlog.add(time, target, source, index, kind, record, payload);
    else {
      this.insert(time, target, source, index, kind, record, payload);
      if (this.count >= mostInTree && --this.allowance < 0) this.spill();
    }
  }

  /** The time of the earliest event; Infinity if there is none. */
  nextTime(): number {
    return this.count > 0 ? this.time[this.first()]! : (this.backlog?.earliest ?? Infinity);
  }

  /** Removes the earliest event and returns its slot. Its columns stay readable until the next `push` or `pop`. */
  pop(): number {
    if (this.count === 0) this.loadBatch();
    const slot = this.removeFirst();
    this.now = this.time[slot]!;
    return slot;
  }

  /** Moves all events of the tree to the backlog. */
  private spill(): void {
    const backlog = (this.backlog ??= new Backlog());
    const { time, target, source, index, kind, record, payload } = this;
    backlog.open(time[this.first()]!);
    for (const slot of this.slots())
      backlog.add(
        time[slot]!,
        target[slot]!,
        source[slot]!,
        index[slot]!,
        kind[slot]!,
        record[slot]!,
        payload[slot],
      );
    this.reset(0);
  }

  /** Moves the backlog's first events into the empty tree. A queue that has become small again stops splitting them. */
  private loadBatch(): void {
    const backlog = this.backlog!;
    const bucket = backlog.takeFirst(this.size <= mostInTree / 2 ? this.size : batch);
    const count = bucket.size;
    this.reset(count);
    backlog.unload(bucket, this);
    this.round(bucket.earliest, bucket.latest - bucket.earliest);
    this.allowance = count;
    if (backlog.size === 0) this.backlog = null;
  }
}
