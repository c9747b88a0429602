import { Mistake } from "@lightcone/simulation";
import {
  checkedOptions,
  eachItem,
  isRecord,
  positive,
  requireRanges,
  type Surroundings,
  whole,
  zeroOrMore,
} from "@lightcone/simulation/parts";
import { checkSeedChoice, seedChoiceRules } from "../seed-choice.ts";
import { checkHarsh } from "./check-harsh.ts";
import { commonTimesMs, usualLongestStallMs } from "./code-times.ts";
import { harshKindOfWay } from "./stall-aims.ts";
import type { FullScenario, ServiceOptions } from "./options.ts";

const settingRules = {
  specification: "any",
  nodes: "any",
  mix: eachItem({ operation: "any", weight: "any" }),
  workload: "object",
  model: "object",
  targets: "any",
  calmAtMs: "any",
  recoverMs: "any",
  untilMs: "any",
  limit: { configurations: "number", megabytes: "number" },
  progress: "flag",
  shrink: "flag",
  invariants: "object",
  vary: "function",
  wrongHistory: "function",
  wrong: "function",
  advice: "object",
  seeds: "any",
  harsh: "any",
  mayRefuse: "any",
  sometimes: "any",
  crashAfterMessages: "any",
  supplied: "any",
} as const;
const serviceRules = {
  ...settingRules,
  ...seedChoiceRules,
  scenarios: "object",
  longestStallMs: "any",
} as const;
const scenarioRules = { ...settingRules, sentence: "text", faults: "list" } as const;

const harshId = "harsh-faults";

/** Checks the options of `testService`, and returns its scenarios in order. The last one has the harsh faults. */
export function readScenarios(
  options: ServiceOptions<unknown>,
  { crashes, isEntry, isLoaded = false, writtenTimesMs = commonTimesMs }: Surroundings,
  { isAsync, followsTimes }: { readonly isAsync: boolean; readonly followsTimes: boolean },
): FullScenario[] {
  if (!isRecord(options as unknown) || "initial" in options)
    throw new Mistake(
      "testService takes a protocol and options: testService(protocol, { specification: register }).",
    );
  checkedOptions("testService", options, serviceRules);
  checkSeedChoice(options, "testService");
  const isTimed = isAsync && (followsTimes || isLoaded || options.longestStallMs !== undefined);
  const { longestStallMs = isTimed && options.untilMs === undefined ? usualLongestStallMs : 0 } = options;
  const hasStalls = longestStallMs > 0 && allowsStalls(options.harsh);
  const { scenarios = {}, seeds = 100, ...common } = options;
  requireRanges("testService", { seeds: [seeds, whole(0)], longestStallMs: [longestStallMs, zeroOrMore] });
  if (longestStallMs > 0 && !isAsync)
    throw new Mistake(
      'testService({ longestStallMs }) is only for async services. To stall a protocol with handlers, add a scenario with a fault such as pause("A", { atMs: 100, forMs: 10_000 }).',
    );
  const leastSeeds = crashes === "both" ? 2 : 1;
  const all = Object.entries(scenarios).map(([id, scenario]): FullScenario => {
    if (!isRecord(scenario as unknown))
      throw new Mistake(`The scenario "${id}" must be an object, such as { faults: [...] }.`);
    if (id === harshId && seeds > 0)
      throw new Mistake(`The name "${id}" is taken: give the scenario another one.`);
    checkedOptions(`scenarios["${id}"]`, scenario, scenarioRules);
    const invariants = { ...common.invariants, ...scenario.invariants };
    const advice = { ...common.advice, ...scenario.advice };
    const usualSeeds = (scenario.crashAfterMessages ?? common.crashAfterMessages) ? 40 : leastSeeds;
    return { ...common, id, sentence: id, seeds: usualSeeds, harsh: [], ...scenario, invariants, advice };
  });
  const faults = common.targets?.length === 0 ? "faults of the network alone" : "faults";
  if (seeds > 0)
    all.push({
      ...common,
      id: harshId,
      sentence:
        common.harsh?.length === 0
          ? "the service stays correct without added faults"
          : `the service stays correct under harsh ${faults}, and recovers`,
      seeds,
      hasStalls,
    });
  if (all.length === 0)
    throw new Mistake("testService has nothing to run: give scenarios, or at least one seed.");
  all.forEach(checkScenario);
  for (const scenario of all) checkHarsh(scenario, common.targets);
  return all.map((scenario) => ({
    ...scenario,
    isLoaded,
    ...(isTimed && { writtenTimesMs, longestStallMs, ...(isEntry && { isEntry }) }),
  }));
}

/** `checkHarsh` refuses a value that is no list. */
const allowsStalls = (harsh: FullScenario["harsh"]): boolean =>
  !Array.isArray(harsh) || Object.values(harshKindOfWay).some((kind) => harsh.includes(kind));

function checkScenario({
  specification,
  workload,
  seeds,
  calmAtMs = 0,
  recoverMs = 1,
  untilMs = 1,
  mayRefuse = [],
  sometimes = {},
  crashAfterMessages = false,
  supplied = [],
  advice = {},
}: FullScenario): void {
  requireRanges("testService", {
    seeds: [seeds, whole(1)],
    calmAtMs: [calmAtMs, zeroOrMore],
    recoverMs: [recoverMs, positive],
    untilMs: [untilMs, positive],
  });
  if (!Array.isArray(mayRefuse) || mayRefuse.some((kind) => typeof kind !== "string"))
    throw new Mistake('testService({ mayRefuse }) takes a list of kinds of operation, such as ["write"].');
  if (!isRecord(sometimes as unknown) || Object.values(sometimes).some((each) => typeof each !== "function"))
    throw new Mistake('testService({ sometimes }) takes { "a sentence": (run) => true or false }.');
  if (typeof crashAfterMessages !== "boolean")
    throw new Mistake("testService({ crashAfterMessages }) takes true or false.");
  if (!Array.isArray(supplied) || supplied.some((name) => typeof name !== "string"))
    throw new Mistake('testService({ supplied }) takes a list of names, such as ["controller"].');
  if (Object.values(advice).some((each) => typeof each !== "string"))
    throw new Mistake(
      'testService({ advice }) takes a sentence for each reason, such as { "no progress": "Is a timer missing?" }.',
    );
  if (workload !== null && typeof specification !== "object")
    throw new Mistake(
      'testService needs a specification, such as register or keyValue from "lightcone/checkers". Give null if other checks judge the history, or workload: null if there are no clients.',
    );
}
