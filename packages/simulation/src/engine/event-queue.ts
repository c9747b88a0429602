import { Backlog } from "./backlog.ts";
import { EventTree } from "./event-tree.ts";
import type { Slots } from "./slots.ts";

/**
 * The kinds of pending events: a fault strikes, a node starts, a message arrives, a timer fires, a write is on disk, a
 * busy node is free again.
 */
export const kinds = { fault: 0, start: 1, message: 2, timer: 3, synced: 4, wake: 5 } as const;
export type Kind = (typeof kinds)[keyof typeof kinds];

/** A tree with this many events still fits into the processor's cache. */
const mostInTree = 2_048;

/**
 * The pending events, earliest first. Events at the same time are ordered by (target, source, index), so the order
 * depends only on the events themselves.
 *
 * A tournament tree orders the events, and most runs need nothing else. While the queue is large, new events go to a
 * backlog, which sorts them in batches. The next event is the earlier one of the tree's first and the backlog's first.
 */
export class EventQueue extends EventTree {
  /** The slots that contain the event that was popped last: those of the tree or of the backlog. */
  popped: Slots = this.slots;
  /** Null until the queue is large for the first time. */
  private backlog: Backlog | null = null;

  /** The number of pending events. */
  get size(): number {
    return this.count + (this.backlog?.size ?? 0);
  }

  /** Whether there are events, and the queue has never needed a backlog. */
  get isOneTree(): boolean {
    return this.backlog === null && this.count > 0;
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
    const backlog = this.size < mostInTree ? null : (this.backlog ??= new Backlog());
    const isLate = backlog !== null && backlog.accepts(time);
    const slot = isLate ? backlog.add(time) : this.freeSlot();
    (isLate ? backlog.slots : this.slots).fill(slot, time, target, source, index, kind, record, payload);
    if (!isLate) this.insert(slot, time);
  }

  /**
   * Removes the earliest event and returns its slot in `popped`, which stays readable until the next `push` or `pop`.
   * Returns -1 if there is no event up to the time `end`.
   */
  pop(end: number): number {
    const { backlog } = this;
    if (backlog !== null && this.isNext(backlog)) {
      this.popped = backlog.slots;
      return backlog.earliest > end ? -1 : backlog.removeFirst();
    }
    if (this.count === 0) return -1;
    const slot = this.first();
    if (this.slots.time(slot) > end) return -1;
    if (backlog !== null) this.popped = this.slots;
    this.remove(slot);
    return slot;
  }

  /** Whether the backlog has the earliest event. */
  private isNext(backlog: Backlog): boolean {
    if (backlog.size === 0) return false;
    if (this.count === 0) return true;
    const slot = this.first();
    const time = this.slots.time(slot);
    if (time !== backlog.earliest) return time > backlog.earliest;
    return backlog.slots.compare(backlog.first(), this.slots, slot) < 0;
  }
}
