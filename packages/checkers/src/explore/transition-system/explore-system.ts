import { type Meter } from "@lightcone/simulation";
import { refuseUnknownKeys } from "@lightcone/simulation/parts";
import type { Counterexample } from "../exploration.ts";
import type { Task } from "../explore-space.ts";
import type { LivenessProperty } from "../liveness/liveness.ts";
import { type Conditions, readConditions, readSearchOptions, type SearchOptions } from "../options.ts";
import { LearningSpace } from "./learned/learning-space.ts";
import { Payoff } from "./learned/payoff.ts";
import { SystemSpace } from "./system-space.ts";
import { checkSystem, type TransitionSystem } from "./transition-system.ts";
import { transitionsFrom } from "./transitions-from.ts";

/** Options for exploring a transition system. */
export type ExploreSystemOptions<State> = SearchOptions & {
  /** States outside these conditions are ignored, as if they did not exist. */
  readonly bounds?: { readonly within?: Conditions<[state: State]> };
};

export function systemTask<State>(
  system: TransitionSystem<State>,
  options: ExploreSystemOptions<State>,
  meter: Meter | null,
): Task<State, State> {
  checkSystem(system);
  const { method, watch } = readSearchOptions(options, ["bounds"], meter);
  refuseUnknownKeys(options.bounds ?? {}, ["within"], "explore({ bounds })");
  const within = readConditions(options.bounds?.within, "bounds.within");
  const isWithin = within?.holds ?? null;
  const space = new SystemSpace(system, isWithin, method.strategy);
  const canLearn = !system.encode && !system.symmetry;
  return {
    subject: {
      space: canLearn ? new LearningSpace(space, new Payoff(watch.limits.bytes)) : space,
      sometimes: Object.keys(system.sometimes ?? {}),
      livenessProperties: livenessPropertiesOf(system),
      fairnessOf: space.fairnessOf,
      bounds: within?.words ?? [],
      notes: [],
      counterexampleOf: (property, trail, loopsTo) => counterexampleOf(system, property, trail, loopsTo),
      effort: () => null,
    },
    method,
    watch,
  };
}

const livenessPropertiesOf = <State>({
  eventually = {},
  leadsTo = {},
}: TransitionSystem<State>): LivenessProperty<State>[] => [
  ...Object.entries(eventually).map(([name, comes]) => ({ name, after: null, comes })),
  ...Object.entries(leadsTo).map(([name, [after, comes]]) => ({ name, after, comes })),
];

function counterexampleOf<State>(
  system: TransitionSystem<State>,
  property: string,
  [first, ...rest]: readonly number[],
  loopsTo: number | null,
): Counterexample<State> {
  let state = system.initial[first!] as State;
  const steps = [{ label: "begins", state }];
  for (const number of rest) {
    const transition = transitionsFrom(system, state)[number]!;
    state = transition.state;
    steps.push({ label: transition.label, state });
  }
  const ending =
    loopsTo === null
      ? `VIOLATES ${property}`
      : loopsTo === steps.length - 1
        ? `and nothing more: NEVER ${property}`
        : `and so on from ${loopsTo}: NEVER ${property}`;
  const lines = steps.map(({ label, state: at }, i) => `${i}  ${label}  ${JSON.stringify(at)}`);
  return { property, steps, loopsTo, story: [...lines, ending].join("\n"), execution: null };
}
