import { type EventView, type Monitor, type NodeView } from "@lightcone/simulation";
import { freezeValue, truth } from "@lightcone/simulation/parts";
import { textUnder } from "../../table/forms.ts";
import { DataInterner } from "../../table/interner.ts";
import { absent, PairTable } from "../../table/pair-table.ts";
import type { Plan } from "../plan/plan.ts";

type Events = readonly (readonly [EventView, readonly NodeView<never>[]])[];

/**
 * The memories of monitors as a part of a world, so two worlds that a monitor distinguishes are different states. The
 * memories of all monitors together are one value with one number.
 */
export class Monitors {
  readonly memories: DataInterner<readonly unknown[]>;
  private readonly monitors: readonly (readonly [string, Monitor<never, unknown>])[];
  private readonly verdicts: (string | null)[] = [];
  private readonly keys = new PairTable();
  private readonly steps = new PairTable();

  constructor(plan: Plan) {
    this.memories = new DataInterner("memories", textUnder(plan));
    this.monitors = Object.entries((plan.protocol.monitors ?? {}) as Record<string, Monitor<never, unknown>>);
  }

  get areNone(): boolean {
    return this.monitors.length === 0;
  }

  get bytes(): number {
    return this.memories.bytes + this.keys.bytes + this.steps.bytes;
  }

  get initial(): number {
    return this.memories.number(this.monitors.map(([, { init }]) => init));
  }

  /**
   * The memories after the events of a transition. Each event comes with the nodes as they were after it. `transition`
   * and `evaluation` identify these arguments in the cache.
   */
  after(memory: number, transition: number, evaluation: number, events: () => Events): number {
    let when = this.keys.get(memory, transition);
    if (when === absent) this.keys.set(memory, transition, (when = this.keys.size));
    const known = this.steps.get(when, evaluation);
    if (known !== absent) return known;
    const after = this.afterEvents(memory, events());
    this.steps.set(when, evaluation, after);
    return after;
  }

  /** `before` is the memory with this number, in any of its forms. */
  afterEvents(memory: number, events: Events, before = this.memories.values[memory]!): number {
    const memories = this.monitors.map(([, monitor], i) =>
      events.reduce<unknown>(
        (remembered, [event, nodes]) => monitor.step(remembered as never, event, nodes),
        before[i],
      ),
    );
    return memories.every((remembered, i) => Object.is(remembered, before[i]))
      ? memory
      : this.number(memories);
  }

  /** The arguments and results of `after` so far. */
  *taken(): Generator<Readonly<Record<"memory" | "transition" | "evaluation" | "after", number>>> {
    const keys = new Map(Array.from(this.keys.entries(), (entry) => [entry[2], entry]));
    for (const [when, evaluation, after] of this.steps.entries()) {
      const [memory, transition] = keys.get(when)!;
      yield { memory, transition, evaluation, after };
    }
  }

  private number(memories: readonly unknown[]): number {
    memories.forEach((remembered, i) =>
      freezeValue(remembered, () => `The memory of the monitor "${this.monitors[i]![0]}"`),
    );
    return this.memories.number(memories);
  }

  /** The first monitor that does not hold; null if all hold. */
  broken(memory: number): string | null {
    const known = this.verdicts[memory];
    return known === undefined
      ? (this.verdicts[memory] = this.brokenIn(this.memories.values[memory]!))
      : known;
  }

  brokenIn(memories: readonly unknown[]): string | null {
    const fails = ([name, { holds }]: (typeof this.monitors)[number], i: number) =>
      !truth("property", name, holds(memories[i] as never));
    return this.monitors.find(fails)?.[0] ?? null;
  }
}

/** The events of a transition that leads to these nodes. A node is still up before the crash that cuts its step short. */
export const withNodes = (events: readonly EventView[], nodes: readonly NodeView<never>[]): Events =>
  events.map((event, i) => [
    event,
    i === events.length - 1
      ? nodes
      : nodes.map((node) => (node.id === event.node ? { ...node, up: true } : node)),
  ]);
