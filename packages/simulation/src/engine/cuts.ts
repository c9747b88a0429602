import type { Cut, Fault } from "../faults/fault.ts";
import { microseconds } from "../protocol/delay.ts";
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
  /** The planned repairs of single links. A message that waits for its link must know when it can go on. */
  private readonly repairs: { readonly links: readonly number[]; readonly at: number }[] = [];

  constructor(names: readonly NodeId[], faults: readonly Fault[]) {
    this.names = names;
    for (const fault of faults)
      if (fault.kind === "heal" && fault.between && "atMs" in fault.on)
        this.repairs.push({ links: this.bothWays(fault.between), at: microseconds(fault.on.atMs) });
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

  /** Ends the partitions that block this link, and continues them for their other links. */
  healLink(ends: readonly [NodeId, NodeId], now: number): void {
    const links = this.bothWays(ends);
    const blocking = this.open.filter(
      ({ stops, until }) => until > now && links.some((link) => stops.has(link)),
    );
    this.open = this.open.filter((cut) => !blocking.includes(cut));
    for (const { row, until } of blocking) {
      const { from, to, both } = this.records[row]!;
      this.records[row]!.until = now;
      const rest = [
        { from: from.filter((name) => !ends.includes(name)), to },
        { from: from.filter((name) => ends.includes(name)), to: to.filter((name) => !ends.includes(name)) },
      ];
      for (const cut of rest)
        if (cut.from.length > 0 && cut.to.length > 0)
          this.add(both ? { groups: [cut.from, cut.to] } : cut, now, until);
    }
  }

  /** When the link will work again, as far as is known; 0 if it works now. */
  cutUntil(link: number, now: number): number {
    if (this.open.length === 0) return 0;
    this.open = this.open.filter(({ until }) => until > now);
    let end = Math.max(0, ...this.open.filter(({ stops }) => stops.has(link)).map(({ until }) => until));
    for (const { links, at } of this.repairs) if (at > now && at < end && links.includes(link)) end = at;
    return end;
  }

  private bothWays([a, b]: readonly [NodeId, NodeId]): number[] {
    return [this.link(a, b), this.link(b, a)];
  }

  private link(from: NodeId, to: NodeId): number {
    this.places ??= new Map(this.names.map((name, place) => [name, place]));
    return this.places.get(from)! * this.names.length + this.places.get(to)!;
  }
}

const between = (groups: readonly (readonly NodeId[])[]) =>
  groups.flatMap((from, i) => groups.slice(i + 1).map((to) => ({ from, to, both: true })));
