import type { Cut, Fault, Target, When, WorldFault } from "../faults/fault.ts";
import { isWorldFault } from "../faults/fault.ts";
import { makesFaulty, nameOf, tooMany } from "../faults/legality.ts";
import type { SystemModel } from "../model/system-model.ts";
import { microseconds } from "../protocol/delay.ts";
import type { NodeView } from "../protocol/property-types.ts";
import type { NodeId } from "../protocol/protocol.ts";

type Views = readonly NodeView<never>[];

/** Decides which faults strike at each moment of a run, and enforces the bound on the number of faulty nodes. */
export class Adversary {
  /** The faults that strike at a given time, with that time in microseconds. */
  readonly timed: readonly { readonly at: number; readonly fault: WorldFault }[];
  private watching: WorldFault[];
  private readonly model: SystemModel;
  private readonly faulty: Set<NodeId>;

  constructor(faults: readonly Fault[], model: SystemModel, byzantine: readonly NodeId[]) {
    this.model = model;
    const world = faults.filter(isWorldFault);
    const timeOf = (on: When) => ("atMs" in on ? microseconds(on.atMs) : null);
    this.timed = world.flatMap((fault) => {
      const at = timeOf(fault.on);
      return at === null ? [] : [{ at, fault }];
    });
    this.watching = world.filter((fault) => timeOf(fault.on) === null);
    this.faulty = new Set(byzantine);
  }

  get isWatching(): boolean {
    return this.watching.length > 0;
  }

  /** The faults that are due after `events` events. Each one strikes once. Only a condition needs the `views`. */
  due(events: number, views: () => Views): WorldFault[] {
    const now: WorldFault[] = [];
    let nodes: Views | null = null;
    for (const fault of this.watching) {
      const { on } = fault;
      if ("afterEvents" in on ? events >= on.afterEvents : "when" in on && on.when((nodes ??= views())))
        now.push(fault);
    }
    if (now.length > 0) this.watching = this.watching.filter((fault) => !now.includes(fault));
    return now;
  }

  /** The node that a fault strikes at this moment; null if there is none. */
  pick(target: Target, nodes: Views): NodeId | null {
    return typeof target === "string" ? target : target(nodes);
  }

  /** The partition with its selector resolved to a node; null if it selected none. */
  resolve(
    cut: Cut,
    nodes: Views,
    allBut: (node: NodeId) => readonly NodeId[],
  ): Exclude<Cut, { isolate: unknown }> | null {
    if (!("isolate" in cut)) return cut;
    const node = this.pick(cut.isolate, nodes);
    return node === null ? null : { groups: [[node], allBut(node)] };
  }

  /**
   * Enforces the bound f before a fault strikes a node: on all faulty nodes or, if nodes come back, on those that are
   * down.
   */
  admit(fault: Fault, node: NodeId, down: readonly NodeId[]): void {
    const { failures } = this.model;
    if (!makesFaulty(fault) || failures.kind === "none") return;
    this.faulty.add(node);
    const faulty = failures.kind === "crashRecovery" ? [...new Set([...down, node])] : [...this.faulty];
    if (faulty.length > failures.f)
      throw tooMany(failures.f, faulty.sort(), `${nameOf(fault)} is one too many. `);
  }
}
