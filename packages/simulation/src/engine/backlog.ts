import type { EventTree } from "./event-tree.ts";

/** The events of one interval of time, unsorted. They are in a list of pages, of which only the first may have room. */
export type Bucket = { earliest: number; latest: number; size: number; page: number };

/** A split aims at this many events in each part, and makes at most this many parts. */
const eventsPerPart = 64;
const mostParts = 128;
/** A power of two. */
const rowsPerPage = 16;
const noPage = -1;

/**
 * The later events of a large queue, sorted only as far as needed, as in a ladder queue (Tang, Goh and Thng, 2005). The
 * events wait in buckets of consecutive intervals, and only the first bucket is ever split. An event is one row, and the
 * rows of a bucket fill whole pages, so moving a bucket reads memory in sequence instead of missing the cache for each event.
 */
export class Backlog {
  /** The number of events, and the time of the earliest one. */
  size = 0;
  earliest = Infinity;
  /** The buckets and their earliest times, latest first. No bucket is empty, and equal times share a bucket. */
  private readonly buckets: Bucket[] = [];
  private readonly starts: number[] = [];
  /** A row has 32 bytes: time and index as floats, and then target, source, record and kind as integers. */
  private floats = new Float64Array(4 * 4_096);
  private integers = new Int32Array(this.floats.buffer);
  private readonly payloads: unknown[] = [];
  /** By page: the next page of its bucket, or the next free page. */
  private readonly nextPage: number[] = [];
  private freePage = noPage;

  /** Starts a new first bucket. The caller then adds an event at this time, which is before all others. */
  open(time: number): void {
    this.prepend(emptyBucket(time));
  }

  /** Adds an event that is not before `earliest`. */
  add(
    time: number,
    target: number,
    source: number,
    index: number,
    kind: number,
    record: number,
    payload: unknown,
  ): void {
    const row = this.newRow(this.bucketOf(time), time);
    const { floats, integers } = this;
    floats[4 * row] = time;
    floats[4 * row + 1] = index;
    integers[8 * row + 4] = target;
    integers[8 * row + 5] = source;
    integers[8 * row + 6] = record;
    integers[8 * row + 7] = kind;
    this.payloads[row] = payload;
    this.size++;
  }

  /** Removes the first bucket. It has at most `most` events, unless they all have the same time. */
  takeFirst(most: number): Bucket {
    for (;;) {
      const bucket = this.buckets.pop()!;
      this.starts.pop();
      this.earliest = this.starts.at(-1) ?? Infinity;
      if (bucket.size <= most || !(bucket.earliest < bucket.latest)) return bucket;
      this.split(bucket);
    }
  }

  /** Moves the events of a bucket that was removed into the first slots of a tree. */
  unload(bucket: Bucket, { time, target, source, index, kind, record, payload }: EventTree): void {
    const { floats, integers, payloads } = this;
    this.size -= bucket.size;
    while (bucket.size > 0) {
      const row = this.takeRow(bucket);
      const slot = bucket.size;
      time[slot] = floats[4 * row]!;
      index[slot] = floats[4 * row + 1]!;
      target[slot] = integers[8 * row + 4]!;
      source[slot] = integers[8 * row + 5]!;
      record[slot] = integers[8 * row + 6]!;
      kind[slot] = integers[8 * row + 7]!;
      payload[slot] = payloads[row];
      payloads[row] = null;
    }
  }

  private prepend(bucket: Bucket): void {
    this.buckets.push(bucket);
    this.starts.push(bucket.earliest);
    this.earliest = bucket.earliest;
  }

  /** Finds the latest bucket that starts by this time, with a binary search without branches. */
  private bucketOf(time: number): Bucket {
    const { starts } = this;
    let place = 0;
    for (let count = starts.length; count > 1; count -= count >> 1)
      place += Math.imul(count >> 1, Number(starts[place + (count >> 1) - 1]! > time));
    return this.buckets[place]!;
  }

  /** Splits a bucket into parts of equal duration, which become the first buckets. The latest time gets a part of its own,
   * because it may be infinite. */
  private split(bucket: Bucket): void {
    const { earliest, latest } = bucket;
    const count = Math.min(mostParts, Math.ceil(bucket.size / eventsPerPart));
    const parts = new Array<Bucket | undefined>(count + 1);
    const partsPerMicrosecond = count / (latest - earliest);
    while (bucket.size > 0) {
      const from = this.takeRow(bucket);
      const time = this.floats[4 * from]!;
      const place = time === latest ? count : ((time - earliest) * partsPerMicrosecond) | 0;
      const to = this.newRow((parts[place] ??= emptyBucket(time)), time);
      const { floats, integers, payloads } = this;
      floats[4 * to] = time;
      floats[4 * to + 1] = floats[4 * from + 1]!;
      integers[8 * to + 4] = integers[8 * from + 4]!;
      integers[8 * to + 5] = integers[8 * from + 5]!;
      integers[8 * to + 6] = integers[8 * from + 6]!;
      integers[8 * to + 7] = integers[8 * from + 7]!;
      const payload = payloads[from];
      payloads[from] = null;
      payloads[to] = payload;
    }
    for (const part of parts.reverse()) if (part) this.prepend(part);
  }

  /** Adds a row for an event at this time to a bucket, and returns it. */
  private newRow(bucket: Bucket, time: number): number {
    if (time < bucket.earliest) bucket.earliest = time;
    if (time > bucket.latest) bucket.latest = time;
    const offset = bucket.size++ & (rowsPerPage - 1);
    if (offset === 0) {
      const page = this.freePage === noPage ? this.addPage() : this.freePage;
      this.freePage = this.nextPage[page]!;
      this.nextPage[page] = bucket.page;
      bucket.page = page;
    }
    return bucket.page * rowsPerPage + offset;
  }

  /** Removes the last row from a bucket and returns it. The row keeps its data until a new one is filled. */
  private takeRow(bucket: Bucket): number {
    const { page } = bucket;
    const offset = --bucket.size & (rowsPerPage - 1);
    if (offset === 0) {
      bucket.page = this.nextPage[page]!;
      this.nextPage[page] = this.freePage;
      this.freePage = page;
    }
    return page * rowsPerPage + offset;
  }

  private addPage(): number {
    if (4 * this.payloads.length === this.floats.length) {
      const floats = new Float64Array(2 * this.floats.length);
      floats.set(this.floats);
      this.floats = floats;
      this.integers = new Int32Array(floats.buffer);
    }
    for (let row = 0; row < rowsPerPage; row++) this.payloads.push(null);
    return this.nextPage.push(noPage) - 1;
  }
}

const emptyBucket = (time: number): Bucket => ({ earliest: time, latest: time, size: 0, page: noPage });
