/**
 * The kinds of pending events: a fault strikes, a node starts, a message arrives, a timer fires, a write is on disk, a
 * busy node is free again.
 */
export const kinds = { fault: 0, start: 1, message: 2, timer: 3, synced: 4, wake: 5 } as const;
export type Kind = (typeof kinds)[keyof typeof kinds];

/** An event that has not happened yet. */
export type PendingEvent = {
  /** Integer microseconds. */
  readonly time: number;
  readonly target: number;
  readonly source: number;
  /** Distinguishes the events of one source. */
  readonly index: number;
  readonly kind: Kind;
  /** The number of the envelope or timer in the trace. */
  readonly record: number;
  /** The message, timer or fault itself. */
  readonly payload: unknown;
};

/** The order depends only on the events themselves, never on when they were pushed. */
const isBefore = (a: PendingEvent, b: PendingEvent): boolean =>
  a.time === b.time ? (a.target - b.target || a.source - b.source || a.index - b.index) < 0 : a.time < b.time;

/** The pending events in a binary heap, earliest first. */
export class EventQueue {
  private readonly heap: PendingEvent[] = [];

  get size(): number {
    return this.heap.length;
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
    const { heap } = this;
    const event = { time, target, source, index, kind, record, payload };
    let hole = heap.length;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      if (!isBefore(event, heap[parent]!)) break;
      heap[hole] = heap[parent]!;
      hole = parent;
    }
    heap[hole] = event;
  }

  /** Removes and returns the earliest event; null if there is none up to the time `end`. */
  pop(end: number): PendingEvent | null {
    const { heap } = this;
    const first = heap[0];
    if (first === undefined || first.time > end) return null;
    const last = heap.pop()!;
    if (last === first) return first;
    let hole = 0;
    for (let child = 1; child < heap.length; child = 2 * hole + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      if (!isBefore(heap[child]!, last)) break;
      heap[hole] = heap[child]!;
      hole = child;
    }
    heap[hole] = last;
    return first;
  }
}
