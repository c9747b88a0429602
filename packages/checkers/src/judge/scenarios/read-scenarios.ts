import { Mistake } from "@lightcone/simulation";
import {
  isRecord,
  positive,
  refuseUnknownKeys,
  requireRanges,
  whole,
  zeroOrMore,
} from "@lightcone/simulation/parts";
import { checkSeedChoice, seedChoiceKeys } from "../seed-choice.ts";
import type { FullScenario, ServiceOptions } from "./options.ts";

const settingKeys = [
  ...["specification", "nodes", "mix", "workload", "model", "targets", "calmAtMs", "recoverMs", "untilMs"],
  ...["limit", "progress", "shrink", "invariants", "vary", "wrongHistory", "wrong", "seeds", "harsh"],
];

const harshId = "harsh-faults";

/** Checks the options of `testService`, and returns its scenarios in order. The last one has the harsh faults. */
export function readScenarios(options: ServiceOptions<unknown>): FullScenario[] {
  if (!isRecord(options as unknown) || "initial" in options)
    throw new Mistake(
      "testService takes a protocol and options: testService(protocol, { specification: register }).",
    );
  refuseUnknownKeys(options, [...settingKeys, ...seedChoiceKeys, "scenarios"], "testService");
  checkSeedChoice(options, "testService");
  const { scenarios = {}, seeds = 100, ...common } = options;
  requireRanges("testService", { seeds: [seeds, whole(0)] });
  const all = Object.entries(scenarios).map(([id, scenario]): FullScenario => {
    if (!isRecord(scenario as unknown))
      throw new Mistake(`The scenario "${id}" must be an object, such as { faults: [...] }.`);
    if (id === harshId && seeds > 0)
      throw new Mistake(`The name "${id}" is taken: give the scenario another one.`);
    refuseUnknownKeys(scenario, [...settingKeys, "sentence", "faults"], `The scenario "${id}"`);
    const invariants = { ...common.invariants, ...scenario.invariants };
    return { ...common, id, sentence: id, seeds: 1, harsh: [], ...scenario, invariants };
  });
  if (seeds > 0)
    all.push({
      ...common,
      id: harshId,
      sentence: "the service stays correct under harsh faults, and recovers",
      seeds,
    });
  if (all.length === 0)
    throw new Mistake("testService has nothing to run: give scenarios, or at least one seed.");
  all.forEach(checkScenario);
  return all;
}

function checkScenario({
  specification,
  workload,
  seeds,
  calmAtMs = 0,
  recoverMs = 1,
  untilMs = 1,
}: FullScenario): void {
  requireRanges("testService", {
    seeds: [seeds, whole(1)],
    calmAtMs: [calmAtMs, zeroOrMore],
    recoverMs: [recoverMs, positive],
    untilMs: [untilMs, positive],
  });
  if (workload !== null && typeof specification !== "object")
    throw new Mistake(
      'testService needs a specification, such as register or keyValue from "lightcone/checkers". Give null if other checks judge the history.',
    );
}
