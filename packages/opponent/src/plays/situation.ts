/** What a move has to know about a run at one time. */
import type { Execution, ExecutionEnvelope, StateView } from "@lightcone/simulation";
import { defaultRoleAndTerm, severs } from "@lightcone/simulation/parts";
import type { Candidate } from "../rules/nodes.ts";

export class Situation {
  readonly execution: Execution;
  readonly micros: number;
  /** The last event that has happened. */
  readonly event: number;
  /** The nodes that do not act as clients. */
  readonly servers: readonly number[];

  constructor(execution: Execution, micros: number) {
    const { events, nodes, clients, appearance } = execution;
    this.execution = execution;
    this.micros = micros;
    this.event = Math.max(
      0,
      events.findLastIndex(({ at }) => at <= micros),
    );
    this.servers = [...nodes.keys()].filter(
      (node) => node < nodes.length - clients && !appearance?.clients?.includes(nodes[node]!),
    );
  }

  isDown(node: number): boolean {
    return this.findLastEvent(node)?.kind === "crash";
  }

  isCut(a: number, b: number): boolean {
    return this.execution.cuts.some(
      (cut) =>
        cut.since <= this.micros &&
        this.micros < (cut.until ?? Infinity) &&
        (severs(cut, { from: a, to: b }) || severs(cut, { from: b, to: a })),
    );
  }

  /** The pairs of nodes between which a cut blocks messages. */
  listCutLinks(): (readonly [number, number])[] {
    const all = [...this.execution.nodes.keys()];
    return all.flatMap((a) => all.filter((b) => a < b && this.isCut(a, b)).map((b) => [a, b] as const));
  }

  /** Whether a message has yet to arrive. It need not have been sent. */
  canStrike({ fate, isCopy, deliveredBy, arrivesAt }: ExecutionEnvelope): boolean {
    const isAhead = deliveredBy === null ? (arrivesAt ?? 0) > this.micros : deliveredBy > this.event;
    return fate !== "lost" && !isCopy && isAhead;
  }

  inspect(node: number): Candidate {
    return { isDown: this.isDown(node), view: this.readView(node) };
  }

  private findLastEvent(wanted: number) {
    return this.execution.events.findLast(({ node }, event) => node === wanted && event <= this.event);
  }

  private readView(node: number): StateView {
    const { appearance, events, states } = this.execution;
    if (appearance?.views === undefined)
      return defaultRoleAndTerm(states[this.findLastEvent(node)?.after ?? -1] ?? null);
    const { parts, changes, elsewhere = [] } = appearance.views;
    const own = changes.map(([event, ...view]) => [event!, events[event!]!.node, ...view]);
    const [, , ...latest] =
      [...own, ...elsewhere]
        .filter(([event, changed]) => changed === node && event! <= this.event)
        .sort(([a], [b]) => a! - b!)
        .at(-1) ?? [];
    return Object.fromEntries(latest.map((part) => parts[part]!));
  }
}
