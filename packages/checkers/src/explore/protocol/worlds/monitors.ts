import { type EventView, type Monitor, type NodeView } from "@lightcone/simulation";
import { seal, truth } from "@lightcone/simulation/parts";
import { Interner } from "../../table/interner.ts";
import { absent, PairTable } from "../../table/pair-table.ts";
import type { Plan } from "../plan/plan.ts";

type Events = readonly (readonly [EventView, readonly NodeView<never>[]])[];

/**
 * The memories of monitors as a part of a world, so two worlds that a monitor distinguishes are different states. The
 * memories of all monitors together are one value with one number.
 */
export class Monitors {
  readonly memories = new Interner<readonly unknown[]>("memories");
  private readonly monitors: readonly (readonly [string, Monitor<never, unknown>])[];
  private readonly verdicts: (readonly [string | null, ...unknown[]])[] = [];
  private readonly keys = new PairTable();
  private readonly steps = new PairTable();

  constructor(plan: Plan) {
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
    const memories = this.stepped(memory, events());
    const before = this.memories.values[memory]!;
    const after = memories.every((remembered, i) => remembered === before[i])
      ? memory
      : this.number(memories);
    this.steps.set(when, evaluation, after);
    return after;
  }

  afterEvents(memory: number, events: Events): number {
    return this.number(this.stepped(memory, events));
  }

  private stepped(memory: number, events: Events): unknown[] {
    return this.monitors.map(([, monitor], i) =>
      events.reduce<unknown>(
        (remembered, [event, nodes]) => monitor.step(remembered as never, event, nodes),
        this.memories.values[memory]![i],
      ),
    );
  }

  private number(memories: readonly unknown[]): number {
    memories.forEach((remembered, i) =>
      seal(remembered, () => `The memory of the monitor "${this.monitors[i]![0]}"`),
    );
    return this.memories.number(memories);
  }

  /** The first monitor that does not hold; null if all hold. */
  broken(memory: number): string | null {
    const memories = this.memories.values[memory]!;
    const fails = ([name, { holds }]: (typeof this.monitors)[number], i: number) =>
      !truth("property", name, holds(memories[i] as never));
    return (this.verdicts[memory] ??= this.monitors.find(fails) ?? [null])[0];
  }
}
