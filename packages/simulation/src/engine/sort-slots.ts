import type { Slots } from "./slots.ts";

/** Insertion may move each event this far on average, before a general sort takes over. */
const movesPerEvent = 8;

/**
 * Sorts lists of slots by their events, usually in linear time. A counting sort by estimated position puts every event
 * near its place, and an insertion sort finishes the work. The estimate therefore affects only speed, never the order.
 */
export class SlotSorter {
  /** The arrays are reused, because a fresh one costs more than sorting it. */
  private cells = new Int32Array(0);
  private starts = new Int32Array(0);
  private sorted = new Int32Array(0);

  /** The events are between the times `earliest` and `latest`. The result is valid until the next call. */
  sort(slots: Slots, list: Int32Array, earliest: number, latest: number): Int32Array {
    if (list.length > this.sorted.length) {
      this.cells = new Int32Array(2 * list.length);
      this.sorted = new Int32Array(2 * list.length);
      this.starts = new Int32Array(4 * list.length + 2);
    }
    this.estimate(slots, list, earliest, latest);
    const sorted = this.distribute(list);
    return sortByInsertion(slots, sorted) ? sorted : sorted.sort((a, b) => slots.compare(a, slots, b));
  }

  /** Gives each event a cell, of which there are twice as many as events. Target and source count as fractions of a time. */
  private estimate(slots: Slots, list: Int32Array, earliest: number, latest: number): void {
    const { cells } = this;
    const count = list.length;
    let places = 1;
    for (let i = 0; i < count; i++) places = Math.max(places, slots.target(list[i]!) + 1);
    const share = 1 / places;
    const scale = (2 * count) / (latest - earliest + 1);
    for (let i = 0; i < count; i++) {
      const slot = list[i]!;
      const fraction = (slots.target(slot) + Math.min(slots.source(slot), places - 1) * share) * share;
      cells[i] = Math.max(0, ((slots.time(slot) - earliest + fraction) * scale) | 0);
    }
  }

  /** Sorts by cell. The events of one cell keep their order, which is usually that of their indexes. */
  private distribute(list: Int32Array): Int32Array {
    const { cells, starts, sorted } = this;
    const count = list.length;
    starts.fill(0, 0, 2 * count + 2);
    for (let i = 0; i < count; i++) starts[cells[i]! + 1]!++;
    for (let cell = 1, sum = starts[0]!; cell <= 2 * count; cell++) starts[cell] = sum += starts[cell]!;
    for (let i = 0; i < count; i++) sorted[starts[cells[i]!]!++] = list[i]!;
    return sorted.subarray(0, count);
  }
}

/** Returns false if it gave up, because the list was far from sorted. */
function sortByInsertion(slots: Slots, list: Int32Array): boolean {
  let moves = movesPerEvent * list.length;
  for (let i = 1; i < list.length && moves >= 0; i++) {
    const slot = list[i]!;
    let place = i;
    for (; place > 0 && slots.compare(slot, slots, list[place - 1]!) < 0; place--)
      list[place] = list[place - 1]!;
    list[place] = slot;
    moves -= i - place;
  }
  return moves >= 0;
}
