import { microseconds } from "../protocol/delay.ts";
import type {
  Always,
  EventView,
  Monitor,
  NodeView,
  OnStep,
  Properties as PropertiesOf,
} from "../protocol/property-types.ts";
import type { NodeId } from "../protocol/protocol.ts";
import { truth } from "../values/mistake.ts";
import { refuse } from "../values/shape.ts";

/** A property, and the first event after which it did not hold. */
export type Violation = { readonly property: string; readonly event: number };

/** The violated properties, and the `sometimes` properties that never held. */
export type Verdicts = { readonly violations: readonly Violation[]; readonly unreached: readonly string[] };

type Named<Holds> = { readonly name: string; readonly holds: Holds };

/** An `eventually` property. Its times are in microseconds, and it is due once the first one has been reached. */
type Goal = Named<Always<never>> & { readonly from: number; readonly until: number; isDue: boolean };

const named = <Holds>(properties: Readonly<Record<string, Holds>> | undefined): Named<Holds>[] =>
  Object.entries(properties ?? {}).map(([name, holds]) => ({ name, holds }));

const isReached = ({ name, holds }: Named<Always<never>>, nodes: readonly NodeView<never>[]): boolean =>
  truth("property", name, holds(nodes));

/** Returns a new list, so a loop over the old one can go on. */
const without = <Item>(list: readonly Item[], item: Item): Item[] => list.filter((other) => other !== item);

/**
 * Watches a protocol's properties. They are evaluated only after a node has changed, and no longer once their result is
 * known. A node is included once it has started. Byzantine nodes and clients are never included.
 */
export class Properties {
  readonly violations: Violation[] = [];
  nodes: readonly NodeView<never>[];
  /** Gets each new view of a node before the properties do. */
  onView: ((node: NodeView<never>) => void) | null = null;
  private readonly places: readonly (number | null)[];
  private readonly waitingFor: Set<number>;
  /** The nodes that have a state. A fault can strike a node before its start, and null is a state like any other. */
  private readonly hasState: boolean[] = [];
  /** What the views show. The views themselves may note each read, so only properties read them. */
  private readonly isUp: boolean[];
  private readonly states: unknown[];
  private always: Named<Always<never>>[];
  private sometimes: Named<Always<never>>[];
  private eventually: Goal[];
  private onStep: Named<OnStep<never>>[];
  private monitors: { readonly name: string; readonly monitor: Monitor<never>; memory: unknown }[];

  constructor(properties: PropertiesOf<never>, nodes: readonly NodeId[], watched: readonly boolean[]) {
    const ids = nodes.filter((_, place) => watched[place]);
    this.nodes = ids.map((id) => ({ id, up: true, state: null as never }));
    this.isUp = ids.map(() => true);
    this.states = ids.map(() => null);
    this.places = nodes.map((id, place) => (watched[place] ? ids.indexOf(id) : null));
    this.waitingFor = new Set(ids.keys());
    this.always = named(properties.always);
    this.sometimes = named(properties.sometimes);
    // Only a run needs the deadline: `explore` has none.
    for (const name in properties.eventually)
      if (properties.eventually[name]!.withinMs == null)
        refuse(undefined, `eventually["${name}"].withinMs`, "a deadline in milliseconds");
    this.eventually = Object.entries(properties.eventually ?? {}).map(
      ([name, { holds, withinMs, afterMs = 0 }]) => ({
        name,
        holds,
        from: microseconds(afterMs),
        until: microseconds(Number(afterMs) + Number(withinMs)),
        isDue: false,
      }),
    );
    this.onStep = named(properties.onStep);
    this.monitors = Object.entries(properties.monitors ?? {}).map(([name, monitor]) => ({
      name,
      monitor,
      memory: monitor.init,
    }));
    this.isWatching = [this.onStep, this.monitors, this.always, this.sometimes, this.eventually].some(
      (list) => list.length > 0,
    );
    this.judgesOnlyNodes =
      this.onStep.length + this.monitors.length === 0 &&
      [...this.always, ...this.eventually].some(({ holds }) => holds.length > 0);
  }

  /** Whether the protocol has any properties. */
  readonly isWatching: boolean;
  /** Whether some property has a parameter for the nodes, and none can see events. */
  readonly judgesOnlyNodes: boolean;

  /** Evaluates the properties after an event. */
  observe(event: number, now: number, place: number, up: boolean, state: unknown, view: EventView): void {
    const index = this.places[place] ?? null;
    if (index === null) return;
    const before = this.states[index];
    const isFirst = this.waitingFor.size > 0 && this.waitingFor.delete(index);
    const hadState = this.hasState[index];
    if (view.kind === "start" || view.kind === "restart") this.hasState[index] = true;
    const previous = this.nodes;
    const hasChanged = !Object.is(before, state) || this.isUp[index] !== up || isFirst;
    if (hasChanged) {
      const nodes = previous.slice(); // much faster than `with`
      nodes[index] = { id: previous[index]!.id, up, state: state as never };
      this.isUp[index] = up;
      this.states[index] = state;
      this.onView?.(nodes[index]);
      this.nodes = nodes;
    }
    if (this.waitingFor.size > 0) return;
    if (hadState) this.checkStep(event, view, before as never, state as never);
    this.checkMonitors(event, view);
    if (this.eventually.length > 0) this.checkDeadlines(event, now, isFirst ? this.nodes : previous);
    if (hasChanged) this.checkStates(event, now);
  }

  /** The names of the `sometimes` properties that have not held yet. */
  get unreached(): readonly string[] {
    return this.sometimes.map(({ name }) => name);
  }

  /** The names of the `eventually` properties that have not held yet. */
  get awaited(): readonly string[] {
    return this.eventually.map(({ name }) => name);
  }

  /** Ends the run. An `eventually` property is violated if its time is over, or if nothing more can happen. */
  end(event: number, now: number, isQuiescent: boolean): Verdicts {
    this.checkDeadlines(event, isQuiescent ? Infinity : now + 1, this.nodes);
    return { violations: this.violations, unreached: this.unreached };
  }

  private checkStates(event: number, now: number): void {
    const { nodes } = this;
    for (const property of this.always) {
      const { name, holds } = property;
      if (!this.check(name, holds(nodes), event)) this.always = without(this.always, property);
    }
    for (const property of this.sometimes)
      if (isReached(property, nodes)) this.sometimes = without(this.sometimes, property);
    for (const goal of this.eventually)
      if (now >= goal.from && isReached(goal, nodes)) this.eventually = without(this.eventually, goal);
  }

  private checkStep(event: number, view: EventView, before: never, after: never): void {
    for (const property of this.onStep) {
      const { name, holds } = property;
      if (!this.check(name, holds(before, view, after), event)) this.onStep = without(this.onStep, property);
    }
  }

  private checkMonitors(event: number, view: EventView): void {
    for (const entry of this.monitors) {
      const { name, monitor } = entry;
      entry.memory = monitor.step(entry.memory, view, this.nodes);
      if (!this.check(name, monitor.holds(entry.memory), event))
        this.monitors = without(this.monitors, entry);
    }
  }

  /** `previous` are the nodes before this event. They matter if a condition became true before `afterMs` and still holds. */
  private checkDeadlines(event: number, now: number, previous: readonly NodeView<never>[]): void {
    for (const goal of this.eventually) {
      if (now < goal.from) continue;
      const begins = !goal.isDue && this.waitingFor.size === 0;
      if (begins) goal.isDue = true;
      if ((begins && isReached(goal, previous)) || !this.check(goal.name, now <= goal.until, event))
        this.eventually = without(this.eventually, goal);
    }
  }

  /** Records a violation. Returns false if the property has failed and need not be evaluated again. */
  private check(property: string, verdict: unknown, event: number): boolean {
    if (truth("property", property, verdict)) return true;
    this.violations.push({ property, event });
    return false;
  }
}
