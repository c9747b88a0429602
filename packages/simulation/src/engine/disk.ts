import { draw, type Stream, stream } from "../chance/random.ts";
import { sampleDelay } from "../protocol/delay.ts";
import type { Storage } from "../model/storage.ts";
import { isRecord } from "../values/is-record.ts";

/**
 * A node's disk. It holds the snapshots of the durable state from the last synced one to the latest. Syncs complete in
 * the order of their requests. A crash leaves one of the snapshots or, with torn writes, a mixture of two.
 */
export class Disk {
  private readonly storage: Storage;
  private readonly chance: Stream;
  private snapshots: unknown[] = [];
  /** The number of snapshots that were dropped before the first one in `snapshots`. */
  private forgotten = 0;
  private draws = 0;
  private freeAt = 0;
  /** Until this time, the disk confirms syncs but leaves their data in a cache. */
  private liesUntil = 0;

  constructor(storage: Storage, seed: number, node: string) {
    this.storage = storage;
    this.chance = stream(seed, "disk", node);
  }

  /** Adds a snapshot, unless it is the same as the latest one. Returns its number. */
  write(snapshot: unknown): number {
    if (this.snapshots.length === 0 || !Object.is(this.latest, snapshot)) this.snapshots.push(snapshot);
    return this.forgotten + this.snapshots.length - 1;
  }

  /** When a sync that is requested now completes. */
  syncedAt(now: number): number {
    const latency =
      this.storage.kind === "amnesic" ? 1 : sampleDelay(this.storage.write, draw(this.chance, this.draws++));
    this.freeAt = Math.max(this.freeAt, now) + latency;
    return this.freeAt;
  }

  /** Records that a sync has completed. From now on, a crash leaves this snapshot or a later one, unless the disk lies. */
  markSynced(snapshot: number, now: number): void {
    if (now < this.liesUntil) return;
    const gone = Math.max(0, snapshot - this.forgotten);
    this.snapshots.splice(0, gone);
    this.forgotten += gone;
  }

  /** Picks the snapshot that a crash leaves, and drops all others. */
  crash(choice: "any" | "synced" | "latest"): void {
    const last = this.snapshots.length - 1;
    const u = draw(this.chance, this.draws++);
    const kept = choice === "synced" ? 0 : choice === "latest" ? last : Math.floor(u * (last + 1));
    const isTorn = this.storage.kind === "torn" && choice === "any" && kept < last;
    const left = isTorn
      ? mixed(this.snapshots[kept], this.snapshots[kept + 1], draw(this.chance, this.draws++))
      : this.snapshots[kept];
    this.forgotten += this.snapshots.length;
    this.snapshots = [left];
    this.freeAt = 0;
  }

  get latest(): unknown {
    return this.snapshots.at(-1);
  }

  /** Makes the disk lie until this time. A second lie does not shorten the first. */
  lie(until: number): void {
    this.liesUntil = Math.max(this.liesUntil, until);
  }

  /** Damages a field on disk. The node does not notice. */
  corrupt(field: string): void {
    const latest = this.latest;
    if (typeof latest !== "object" || latest === null) return;
    const { [field]: _, ...rest } = latest as Record<string, unknown>;
    // The damaged snapshot keeps the number of the latest one, so that a sync in progress does not drop it.
    this.forgotten += this.snapshots.length - 1;
    this.snapshots = [{ ...rest, [field]: null }];
  }
}

/** A torn write: each field comes from the older or the newer snapshot. The bits of one draw decide. */
function mixed(older: unknown, newer: unknown, u: number): unknown {
  if (!isRecord(older) || !isRecord(newer)) return older;
  const keys = [...new Set([...Object.keys(older), ...Object.keys(newer)])].sort();
  let bits = u * 2 ** 32;
  const fields = keys.map((key) => {
    const source = bits % 2 < 1 ? older : newer;
    bits = Math.floor(bits / 2);
    return [key, source[key] ?? null];
  });
  return Object.fromEntries(fields);
}
