/** The events of one interval of time, unsorted. They fill whole pages of slots, and `end` is the slot after the last one. */
export type Bucket = {
  earliest: number;
  latest: number;
  size: number;
  end: number;
  readonly pages: number[];
  isRemoved: boolean;
};

export const emptyBucket = (time: number): Bucket => ({
  earliest: time,
  latest: time,
  size: 0,
  end: 0,
  pages: [],
  isRemoved: false,
});

/** The list aims at this many buckets of equal duration. */
export const usualBuckets = 64;
/** A power of two. A bucket lasts for about 16 spans, each of which has a hint. */
const hintCount = 2_048;

/** Buckets of consecutive intervals. No bucket is empty, and equal times share a bucket. */
export class Buckets {
  /** The buckets and the times at which they start, latest first. */
  private readonly list: Bucket[] = [];
  private readonly starts: number[] = [];
  /** The bucket that was last found for each short span of time. A hint is checked before it is used. */
  private readonly hints = new Array<Bucket>(hintCount).fill(emptyBucket(NaN));
  private spanBits = 0;

  /** The time of the earliest event; Infinity if there is none. */
  get earliest(): number {
    return this.list.at(-1)?.earliest ?? Infinity;
  }

  /** The bucket for a new event at this time. The caller adds the event. */
  at(time: number): Bucket {
    const place = (time >> this.spanBits) & (hintCount - 1);
    const hint = this.hints[place]!;
    if (time >= hint.earliest && time <= hint.latest && !hint.isRemoved) return hint;
    return (this.hints[place] = this.needsBucket(time) ? this.append(time) : this.search(time));
  }

  removeFirst(): Bucket {
    const bucket = this.list.pop()!;
    this.starts.pop();
    bucket.isRemoved = true;
    const bits = Math.max(0, 28 - Math.clz32(bucket.latest - bucket.earliest));
    if (Math.abs(bits - this.spanBits) > 1) this.spanBits = bits;
    return bucket;
  }

  /** Adds a new first bucket. The previous one may have got events before its start. */
  prepend(bucket: Bucket): void {
    const { list, starts } = this;
    if (list.length > 0) starts[list.length - 1] = this.earliest;
    list.push(bucket);
    starts.push(bucket.earliest);
  }

  /** A new latest event starts a bucket if the last one has its share of the time. A steady load then needs no splits. */
  private needsBucket(time: number): boolean {
    const last = this.list[0];
    if (last === undefined) return true;
    if (time <= last.latest || this.list.length >= 2 * usualBuckets) return false;
    return usualBuckets * (time - last.earliest) > time - this.earliest;
  }

  private append(time: number): Bucket {
    this.list.unshift(emptyBucket(time));
    this.starts.unshift(time);
    return this.list[0]!;
  }

  /** Finds the latest bucket that starts by this time, or else the first one, with a binary search without branches. */
  private search(time: number): Bucket {
    const { starts } = this;
    let place = 0;
    for (let count = starts.length; count > 1; count -= count >> 1)
      place += Math.imul(count >> 1, Number(starts[place + (count >> 1) - 1]! > time));
    return this.list[place]!;
  }
}
