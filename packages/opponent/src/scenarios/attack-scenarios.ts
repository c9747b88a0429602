/** Plays generated scenarios until their share of the budget is spent. */
import { counted } from "@lightcone/base";
import type { Meter } from "@lightcone/simulation";
import { UnseenRun } from "@lightcone/simulation/parts";
import { generateAtEdges, generateAtLimits } from "./at-limits.ts";
import { generateByChance } from "./by-chance.ts";
import { createPlainScenario } from "./customers.ts";
import { Knowledge } from "./knowledge.ts";
import { type Played, playScenario } from "./play.ts";
import { listUnusualPicks } from "./picks.ts";
import { generateRaces } from "./races.ts";
import type { FaultKind, Scenario } from "./scenario.ts";
import { type Scene, stageScenario } from "./stage.ts";

export type ScenariosAttack = {
  /** For each check, the first scenario that breaks it. */
  readonly failures: readonly (Played | undefined)[];
  /** The number of scenarios that have come to their end, and the most customers in one of them. */
  readonly finished: number;
  readonly customers: number;
  /** The number of scenarios that were cut short. */
  readonly cut: number;
  /** The kinds of fault that some message of the code allows. */
  readonly possible: ReadonlySet<FaultKind>;
};

type Options = {
  /** The limit of the work in events, and the limit for the work after the first failure. */
  readonly effort: number;
  readonly effortAfterFailure: number;
  /** For each check, whether another search has already broken it. */
  readonly isBroken: readonly boolean[];
  readonly numbers: readonly number[];
  readonly meter: Meter;
  readonly seed?: number;
};

/** The customers of the smaller scenarios at the limits. These are cheap enough to try many pairs of limits. */
const SMALL_CROWD = 12;

/** A generator gets its turn when it has spent least, measured by its share. One with a head start begins later. */
type Source = { readonly scenarios: Iterator<Scenario>; readonly share: number; spent: number };

export function attackWithScenarios(scene: Scene, options: Options): ScenariosAttack {
  const { effort, effortAfterFailure, isBroken, seed = 1 } = options;
  const failures: (Played | undefined)[] = isBroken.map(() => undefined);
  const result = { failures, finished: 0, customers: 0, cut: 0 };
  let status = "";
  const meter: Meter = { spend: () => options.meter.spend(0, status) };
  const knowledge = new Knowledge(scene, options.numbers, measurePace(scene));
  let sources = listSources(scene, knowledge, seed);
  let left = isBroken.includes(true) ? Math.min(effort, effortAfterFailure) : effort;
  while (left > 0 && failures.some((failure, check) => !failure && !isBroken[check])) {
    const source = sources.reduce((a, b) => (b.spent / b.share < a.spent / a.share ? b : a));
    const next = source.scenarios.next();
    if (next.done) {
      sources = sources.filter((other) => other !== source);
      continue;
    }
    status = `${counted(result.finished, "scenario")} tried`;
    const played = playScenario(scene, next.value, meter);
    source.spent += played.cost;
    left -= played.cost;
    knowledge.learn(played);
    if (played.failures === null) {
      result.cut++;
      continue;
    }
    result.finished++;
    result.customers = Math.max(result.customers, played.scenario.customers.length);
    for (const [check, failure] of played.failures.entries()) if (failure) failures[check] ??= played;
    if (played.failures.some(Boolean)) left = Math.min(left, effortAfterFailure);
  }
  return { ...result, possible: new Set(knowledge.targets.map(({ kind }) => kind)) };
}

function listSources(scene: Scene, knowledge: Knowledge, seed: number): Source[] {
  const { customers } = scene.limits;
  // Equal requests rarely race.
  const racing = listUnusualPicks(scene).length > 1 ? 0.6 : 0.15;
  const atLimits = (size: number, share: number, spent: number) => ({
    scenarios: generateAtLimits(scene, knowledge, seed, size),
    share,
    spent,
  });
  return [
    { scenarios: [createPlainScenario(scene)].values(), share: Infinity, spent: 0 },
    { scenarios: generateByChance(scene, knowledge, seed), share: 0.5, spent: 0 },
    ...(customers > 1
      ? [{ scenarios: generateRaces(scene, knowledge, seed), share: racing, spent: 200 }]
      : []),
    { scenarios: generateAtEdges(scene, knowledge, seed), share: 0.1, spent: 200 },
    atLimits(Math.min(customers, SMALL_CROWD), 0.15, 300),
    ...(customers > SMALL_CROWD ? [atLimits(customers, 0.25, 1_500)] : []),
  ];
}

/** The events after which a plain scenario has its answer, and those by which the pace of an endless timer is then measured. */
const PACE_EVENTS = 100;

/** The time between two events long after a request. Infinity if the services come to rest. */
function measurePace(scene: Scene): number {
  const { protocol, options } = stageScenario(scene, createPlainScenario(scene));
  const run = new UnseenRun(protocol, options, { onSend: () => [], onTimer() {} });
  run.advance(PACE_EVENTS, Infinity);
  const startMs = run.nowMs;
  const goesOn = run.advance(PACE_EVENTS, Infinity);
  return goesOn ? Math.max(1, (run.nowMs - startMs) / PACE_EVENTS) : Infinity;
}
