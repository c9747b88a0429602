/** The entry point for the tests of exercises and services. It decides whether an answer is right and returns the evidence. */
export {
  type Check,
  type Checks,
  fails,
  judge,
  type JudgeOptions,
  overFaults,
  overInputs,
  overSeeds,
  privateSeed,
  serviceChecks,
  testService,
} from "./judge.ts";
export type { Failure, FailureDetails, Outcome } from "./finding.ts";
export { type FaultCase, type FaultRange } from "./generated/over-faults.ts";
export { type InputCase } from "./generated/over-inputs.ts";
export { type Picker } from "./generated/picker.ts";
export { type Strike } from "./generated/strikes.ts";
export { type Account, type Finding, type Judgment, type Shown, type Tested } from "./judgment.ts";
export { type SeedRange } from "./over-seeds.ts";
export { judgmentText } from "./judgment-text.ts";
export { type Invariant, type NodeChange } from "./scenarios/invariants.ts";
export {
  type Scenario,
  type ServiceOptions,
  type ServiceSetting,
  type Variation,
} from "./scenarios/options.ts";
export { type StallDetails, stalled } from "./scenarios/stalled.ts";
export { serviceModel } from "./scenarios/trial.ts";
export { type FailingSeeds, type SeedChoice, type SeedMemory, type SeedProgress } from "./seed-choice.ts";

/** @internal The library of cells connects the tests to its meter with these. */
export { judging, verbs } from "./judge.ts";
