import type { Tagged } from "../protocol/protocol.ts";
import { type Bucket, Buckets, emptyBucket, usualBuckets } from "./buckets.ts";
import { Slots } from "./slots.ts";
import { SlotSorter } from "./sort-slots.ts";

/** A batch is a small share of the backlog, so few new events fall into its time, and it fits into the processor's cache. */
const batchSize = { least: 256, share: 1 / 16, most: 4_096 };
/** Powers of two. */
const slotsPerPage = 64;
const readAhead = 64;

/**
 * Most events of a large queue. They are sorted only as far as needed, as in a ladder queue
 * (Tang, Goh and Thng, 2005): they wait in buckets of consecutive intervals, and the first bucket is split until it is
 * small enough to be sorted as a batch. Every step reads pages in sequence instead of missing the cache for each event.
 */
export class Backlog {
  readonly slots = new Slots(16 * slotsPerPage);
  /** The number of events, and the time of the earliest one. */
  size = 0;
  earliest = Infinity;
  /** The number of payloads that were read ahead. It exists so that the compiler cannot omit the reading. */
  prefetched = 0;
  private readonly buckets = new Buckets();
  /** The batch is earlier than all buckets. Its remaining events are those in `order`, from position `next` on. */
  private batch = emptyBucket(Infinity);
  private order: Int32Array = new Int32Array(0);
  private next = 0;
  /** The number of new events that were too early since the batch was sorted. */
  private refused = 0;
  private readonly sorter = new SlotSorter();
  private list = new Int32Array(batchSize.most);
  /** A page is known by its first slot. */
  private readonly freePages: number[] = [];
  private usedSlots = 0;

  /** Whether an event at this time can be added: it must be later than the batch. A batch that is often in the way is split. */
  accepts(time: number): boolean {
    if (this.next === this.order.length || time > this.batch.latest) return true;
    if (++this.refused === batchSize.most && this.earliest < this.batch.latest) this.splitBatch();
    return false;
  }

  /** Returns the slot for a new event, which the caller fills. */
  add(time: number): number {
    if (time < this.earliest) this.earliest = time;
    this.size++;
    return this.newSlot(this.buckets.at(time), time);
  }

  /** The slot of the earliest event. The backlog must have one. */
  first(): number {
    if (this.next === this.order.length) this.sortBatch();
    return this.order[this.next]!;
  }

  /** Removes the earliest event and returns its slot. */
  removeFirst(): number {
    const slot = this.first();
    if ((this.next & (readAhead - 1)) === 0) this.prefetch();
    this.size--;
    this.earliest =
      ++this.next < this.order.length ? this.slots.time(this.order[this.next]!) : this.buckets.earliest;
    return slot;
  }

  /** Makes the first bucket the batch. A bucket that is too large is split first, unless its events have the same time. */
  private sortBatch(): void {
    this.free(this.batch);
    const most = Math.min(batchSize.most, Math.max(batchSize.least, this.size * batchSize.share));
    let bucket = this.buckets.removeFirst();
    for (; bucket.size > most && bucket.earliest < bucket.latest; bucket = this.buckets.removeFirst()) {
      this.split(this.slotsOf(bucket), bucket, Math.min(usualBuckets, Math.ceil((4 * bucket.size) / most)));
      this.free(bucket);
    }
    this.batch = bucket;
    this.order = this.sorter.sort(this.slots, this.slotsOf(bucket), bucket.earliest, bucket.latest);
    this.next = this.refused = 0;
  }

  private splitBatch(): void {
    this.batch.earliest = this.earliest;
    this.split(this.order.subarray(this.next), this.batch, usualBuckets);
    this.next = this.order.length;
  }

  /** Messages have left the cache while they waited. In this short loop, the processor fetches many of them at once. */
  private prefetch(): void {
    const { slots, order, next } = this;
    const end = Math.min(order.length, next + readAhead);
    let count = 0;
    for (let i = next; i < end; i++)
      if ((slots.payload(order[i]!) as Partial<Tagged> | null)?.type !== undefined) count++;
    this.prefetched = count;
  }

  /**
   * Copies events into `count` parts of equal duration, which become the first buckets. The latest time gets a part of
   * its own, because it may be infinite.
   */
  private split(list: Int32Array, { earliest, latest }: Bucket, count: number): void {
    const parts = new Array<Bucket | undefined>(count + 1);
    const partsPerMicrosecond = count / (latest - earliest);
    list.forEach((slot) => {
      const time = this.slots.time(slot);
      const place = time === latest ? count : ((time - earliest) * partsPerMicrosecond) | 0;
      this.slots.copy(slot, this.newSlot((parts[place] ??= emptyBucket(time)), time));
    });
    for (const part of parts.reverse()) if (part) this.buckets.prepend(part);
  }

  /** The slots of a bucket, in the order in which they were added. The result is valid until the next call. */
  private slotsOf({ size, pages }: Bucket): Int32Array {
    if (size > this.list.length) this.list = new Int32Array(2 * size);
    const { list } = this;
    let i = 0;
    for (const page of pages)
      for (let slot = page, end = Math.min(size, i + slotsPerPage); i < end; i++) list[i] = slot++;
    return list.subarray(0, size);
  }

  /** Adds a slot for an event at this time to a bucket, and returns it. */
  private newSlot(bucket: Bucket, time: number): number {
    if (time < bucket.earliest) bucket.earliest = time;
    if (time > bucket.latest) bucket.latest = time;
    if ((bucket.size++ & (slotsPerPage - 1)) === 0) this.addPage(bucket);
    return bucket.end++;
  }

  private addPage(bucket: Bucket): void {
    if (this.freePages.length === 0) {
      if (this.usedSlots === this.slots.count) this.slots.grow();
      this.freePages.push(this.usedSlots);
      this.usedSlots += slotsPerPage;
    }
    bucket.end = this.freePages.pop()!;
    bucket.pages.push(bucket.end);
  }

  private free({ pages }: Bucket): void {
    for (const page of pages) {
      this.slots.release(page, page + slotsPerPage);
      this.freePages.push(page);
    }
  }
}
