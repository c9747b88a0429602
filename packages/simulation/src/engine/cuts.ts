import type { Cut } from "../faults/fault.ts";
import type { NodeId } from "../protocol/protocol.ts";

/** A partition in force: the links that it blocks, and when it ends (Infinity: when it is healed). */
type OpenCut = { readonly stops: ReadonlySet<number>; readonly until: number; readonly row: number };

/** The band that a diagram draws for a partition: which nodes could not reach which, and from when to when. */
export type CutRecord = {
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  readonly both: boolean;
  readonly since: number;
  until: number;
};

/** The partitions of a run. Links are numbered `from * count + to` over all entities. */
export class Cuts {
  readonly records: CutRecord[] = [];
  private open: OpenCut[] = [];
  /** Created for the first partition, because most runs have none. */
  private places: ReadonlyMap<NodeId, number> | null = null;
  private readonly names: readonly NodeId[];

  constructor(names: readonly NodeId[]) {
    this.names = names;
  }

  get areOpen(): boolean {
    return this.open.length > 0;
  }

  add(cut: Exclude<Cut, { isolate: unknown }>, now: number, until: number): void {
    const pairs = "groups" in cut ? between(cut.groups) : [{ from: cut.from, to: cut.to, both: false }];
    for (const { from, to, both } of pairs) {
      const stops = new Set<number>();
      for (const a of from)
        for (const b of to) {
          stops.add(this.link(a, b));
          if (both) stops.add(this.link(b, a));
        }
      this.open.push({ stops, until, row: this.records.length });
      this.records.push({ from, to, both, since: now, until });
    }
  }

  /** All nodes and clients except one. */
  allBut(node: NodeId): NodeId[] {
    return this.names.filter((name) => name !== node);
  }

  heal(now: number): void {
    for (const { row } of this.open) this.records[row]!.until = Math.min(this.records[row]!.until, now);
    this.open = [];
  }

  /** When the link will work again, as far as is known; 0 if it works now. */
  cutUntil(link: number, now: number): number {
    if (this.open.length === 0) return 0;
    this.open = this.open.filter(({ until }) => until > now);
    return Math.max(0, ...this.open.filter(({ stops }) => stops.has(link)).map(({ until }) => until));
  }

  private link(from: NodeId, to: NodeId): number {
    this.places ??= new Map(this.names.map((name, place) => [name, place]));
    return this.places.get(from)! * this.names.length + this.places.get(to)!;
  }
}

const between = (groups: readonly (readonly NodeId[])[]) =>
  groups.flatMap((from, i) => groups.slice(i + 1).map((to) => ({ from, to, both: true })));
