/**
 * Continues the beginning of a run with other seeds. This is an entry point of its own, because it replaces random
 * streams inside a running simulation, which no other code may do.
 */
import { stream } from "../chance/random.ts";
import type { Meter } from "../engine/simulate.ts";
import { Simulation } from "../engine/simulation.ts";
import type { World } from "../engine/world.ts";
import { type Fault, isMessageFault } from "../faults/fault.ts";
import type { Strike } from "../trace/trace.ts";
import type { Outcome, Run } from "./run.ts";

/** The part of a run that stays the same. */
export type Prefix = {
  /** The number of events to keep. */
  readonly events: number;
  /** Whether the run's faults still strike after these events. */
  readonly hasLaterFaults: boolean;
};

/** The number of events between two calls of the meter. */
const stride = 64;

/**
 * Repeats the first events of a run, and makes all later random draws with another seed. Messages in transit and timers
 * that are set keep their times. The clocks and an unknown delay bound also stay, because they describe the system.
 * With `property`, the run keeps no trace and ends soon after this property is violated.
 */
export function continued(
  run: Run,
  { events, hasLaterFaults, seed, property }: Prefix & { readonly seed: number; readonly property?: string },
  meter?: Meter,
): Outcome {
  const faults = hasLaterFaults ? run.options.faults : faultsWithin(run, events);
  const simulation = new Simulation(run.protocol, { ...run.options, faults, trace: property === undefined });
  const world = simulation["world"];
  const runTo = (end: number) => {
    for (let goesOn = true; goesOn && simulation.events < end && !violates(world.properties, property);) {
      const before = simulation.events;
      goesOn = simulation.run(Math.min(end, before + stride));
      meter?.spend(simulation.events - before);
    }
  };
  runTo(events);
  reseed(world, seed);
  runTo(Infinity);
  return simulation.finish();
}

/** Whether a run has violated a property. */
export const violates = (
  { violations }: Pick<Outcome, "violations">,
  property: string | undefined,
): boolean => violations.some((violation) => violation.property === property);

/** Replaces the streams that exist, and the seed for those that are created later. */
function reseed({ options, network, entities }: World, seed: number): void {
  Object.assign(options, { seed, choiceSeed: seed });
  Object.assign(network, { seed });
  for (const link of network["links"]) {
    if (link === undefined) continue;
    for (const purpose of ["delay", "loss", "duplication"] as const)
      Object.assign(link, { [purpose]: network["chance"](link.from, link.to, purpose) });
  }
  for (const entity of entities) {
    entity.speed = null;
    if (entity.disk) Object.assign(entity.disk, { chance: stream(seed, "disk", entity.name) });
    for (const timer of entity.timers.values())
      Object.assign(timer, { delays: stream(seed, "timer", entity.name, timer.name, timer.key) });
  }
}

/** The faults that struck during the first events of a run. A fault on a message strikes when the message is sent. */
function faultsWithin({ trace, names, options }: Run, events: number): Fault[] {
  const { envelopes } = trace;
  const sent = new Set<string>();
  for (let i = 0; i < envelopes.length; i++)
    if (envelopes.sentBy.at(i) < events)
      sent.add(`${envelopes.from.at(i)} ${envelopes.to.at(i)} ${envelopes.index.at(i) + 1}`);
  const struck = new Set(
    trace.strikes.filter((strike) => eventOf(strike) < events).map(({ fault }) => identityOf(fault)),
  );
  return options.faults.filter((fault) =>
    isMessageFault(fault)
      ? sent.has(`${names.indexOf(fault.from)} ${names.indexOf(fault.to)} ${fault.nth}`)
      : struck.has(identityOf(fault)),
  );
}

/** The event that a fault belongs to: its own, or else the last one before it. */
const eventOf = ({ fault: { kind }, events }: Strike): number =>
  kind === "crash" || kind === "restart" || kind === "pause" ? events : Math.max(0, events - 1);

/** The trace has a copy of a partition, which shares its time with the original. */
const identityOf = (fault: Fault): object => (fault.kind === "partition" ? fault.on : fault);
