import type { Meter, NodeView } from "@lightcone/simulation";
import { type AnyProtocol, truth } from "@lightcone/simulation/parts";
import type { Task } from "../explore-space.ts";
import type { LivenessProperty } from "../liveness/liveness.ts";
import { tell } from "./counterexample/counterexample.ts";
import { boundsInWords, notesOf, reductionNotes } from "./plan/in-words.ts";
import { type ExploreOptions } from "./plan/options.ts";
import { type Plan } from "./plan/plan.ts";
import { readPlan } from "./plan/read-plan.ts";
import { ProtocolSpace } from "./protocol-space.ts";
import { ReducedSpace } from "./reduction/reduced-space.ts";
import type { World } from "./worlds/world.ts";

export function protocolTask(
  protocol: AnyProtocol,
  options: ExploreOptions<never>,
  meter: Meter | null,
): Task<World, readonly NodeView<never>[]> {
  const { plan, method, watch } = readPlan(protocol, options, meter);
  const reduced = plan.partialOrder && plan.time === "any order" ? new ReducedSpace(plan) : null;
  const space = reduced ?? new ProtocolSpace(plan);
  return {
    subject: {
      space,
      sometimes: Object.keys(protocol.sometimes ?? {}),
      livenessProperties: livenessPropertiesOf(plan, space),
      fairnessOf: space.fairnessOf,
      bounds: boundsInWords(plan),
      get notes() {
        return [...notesOf(plan), ...reductionNotes(plan, reduced?.reduction.observers.noticed ?? new Set())];
      },
      tell: (property, trail, loopsTo) => tell(space, property, reduced?.fullTrail(trail) ?? trail, loopsTo),
      ...(reduced && { startsAgain: reduced.startsAgain.bind(reduced) }),
      effort: () => space.effort,
    },
    method,
    watch,
  };
}

const livenessPropertiesOf = (
  { protocol, liveness }: Plan,
  { universe }: ProtocolSpace,
): LivenessProperty<World>[] =>
  Object.entries(liveness ? (protocol.eventually ?? {}) : {}).map(([name, { holds }]) => ({
    name,
    after: null,
    comes: ({ slots }) => truth("property", name, holds(universe.evaluations.nodesIn(slots))),
  }));
