import { microseconds } from "../protocol/delay.ts";
import type {
  Always,
  EventView,
  Eventually,
  Monitor,
  NodeView,
  OnStep,
  Properties as PropertiesOf,
} from "../protocol/property-types.ts";
import type { NodeId } from "../protocol/protocol.ts";
import { truth } from "../values/mistake.ts";

/** A property, and the first event after which it did not hold. */
export type Violation = { readonly property: string; readonly event: number };

/** The violated properties, and the `sometimes` properties that never held. */
export type Verdicts = { readonly violations: readonly Violation[]; readonly unreached: readonly string[] };

/**
 * Watches a protocol's properties. They are evaluated only after a node has changed, and no longer once their result is
 * known. A node is included once it has started. Byzantine nodes and clients are never included.
 */
export class Properties {
  readonly violations: Violation[] = [];
  nodes: readonly NodeView<never>[];
  private readonly places: readonly (number | null)[];
  private readonly waitingFor: Set<number>;
  private always: [string, Always<never>][];
  private sometimes: [string, Always<never>][];
  private eventually: [string, Eventually<never>][];
  /** The `eventually` properties whose time has begun. */
  private readonly isDue = new Set<string>();
  private onStep: [string, OnStep<never>][];
  private monitors: { readonly name: string; readonly monitor: Monitor<never>; memory: never }[];
  /** Whether some property needs events that change no state. */
  private readonly seesEvents: boolean;

  constructor(properties: PropertiesOf<never>, nodes: readonly NodeId[], watched: readonly boolean[]) {
    const ids = nodes.filter((_, place) => watched[place]);
    this.nodes = ids.map((id) => ({ id, up: true, state: null as never }));
    this.places = nodes.map((id, place) => (watched[place] ? ids.indexOf(id) : null));
    this.waitingFor = new Set(ids.keys());
    this.always = Object.entries(properties.always ?? {});
    this.sometimes = Object.entries(properties.sometimes ?? {});
    this.eventually = Object.entries(properties.eventually ?? {});
    this.onStep = Object.entries(properties.onStep ?? {});
    this.monitors = Object.entries(properties.monitors ?? {}).map(([name, monitor]) => ({
      name,
      monitor,
      memory: monitor.init,
    }));
    this.seesEvents = this.onStep.length > 0 || this.monitors.length > 0;
    this.isWatching =
      this.seesEvents || [this.always, this.sometimes, this.eventually].some((list) => list.length > 0);
  }

  /** Whether the protocol has any properties. */
  readonly isWatching: boolean;

  /** Evaluates the properties after an event. `view` describes the event and is called only if a property needs it. */
  observe(
    event: number,
    now: number,
    place: number,
    up: boolean,
    state: unknown,
    view: () => EventView,
  ): void {
    const index = this.places[place] ?? null;
    if (index === null) return;
    const before = this.nodes[index]!;
    const isFirst = this.waitingFor.delete(index);
    const previous = this.nodes;
    const hasChanged = before.state !== state || before.up !== up || isFirst;
    if (hasChanged) this.nodes = this.nodes.with(index, { id: before.id, up, state: state as never });
    if (this.waitingFor.size > 0) return;
    if (this.seesEvents) this.checkStep(event, view(), isFirst ? null : before.state, state as never);
    if (this.eventually.length > 0) this.checkDeadlines(event, now, isFirst ? this.nodes : previous);
    if (hasChanged) this.checkStates(event, now);
  }

  /** The names of the `sometimes` properties that have not held yet. */
  get unreached(): readonly string[] {
    return this.sometimes.map(([name]) => name);
  }

  /** The names of the `eventually` properties that have not held yet. */
  get awaited(): readonly string[] {
    return this.eventually.map(([name]) => name);
  }

  /** Ends the run. An `eventually` property is violated if its time is over, or if nothing more can happen. */
  end(event: number, now: number, isQuiescent: boolean): Verdicts {
    this.checkDeadlines(event, isQuiescent ? Infinity : now + 1, this.nodes);
    return { violations: this.violations, unreached: this.unreached };
  }

  private checkStates(event: number, now: number): void {
    this.always = this.always.filter(([name, holds]) => this.check(name, holds(this.nodes), event));
    this.sometimes = this.sometimes.filter(([name, holds]) => !truth("property", name, holds(this.nodes)));
    this.eventually = this.eventually.filter(
      ([name, { holds, afterMs = 0 }]) =>
        now < microseconds(afterMs) || !truth("property", name, holds(this.nodes)),
    );
  }

  private checkStep(event: number, view: EventView, before: never | null, after: never): void {
    if (before !== null)
      this.onStep = this.onStep.filter(([name, holds]) =>
        this.check(name, holds(before, view, after), event),
      );
    this.monitors = this.monitors.filter((entry) => {
      entry.memory = entry.monitor.step(entry.memory, view, this.nodes);
      return this.check(entry.name, entry.monitor.holds(entry.memory), event);
    });
  }

  /** `previous` are the nodes before this event. They matter if a condition became true before `afterMs` and still holds. */
  private checkDeadlines(event: number, now: number, previous: readonly NodeView<never>[]): void {
    this.eventually = this.eventually.filter(([name, { holds, withinMs, afterMs = 0 }]) => {
      if (now < microseconds(afterMs)) return true;
      if (!this.isDue.has(name) && this.waitingFor.size === 0) {
        this.isDue.add(name);
        if (truth("property", name, holds(previous))) return false;
      }
      return this.check(name, now <= microseconds(afterMs + withinMs), event);
    });
  }

  /** Records a violation. Returns false if the property has failed and need not be evaluated again. */
  private check(property: string, verdict: unknown, event: number): boolean {
    if (truth("property", property, verdict)) return true;
    this.violations.push({ property, event });
    return false;
  }
}
