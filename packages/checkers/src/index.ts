/**
 * The tools that judge a protocol. `checkLinearizability` judges what clients saw, `explore` tries every order of
 * events, and `shrink` makes a failing run small.
 */

// Histories, and the checks of linearizability and weaker consistency models.
export {
  type AnySpecification,
  casRegister,
  checkLinearizability,
  type Classification,
  classify,
  type ClassifyOptions,
  type ConsistencyModel,
  counter,
  describeCall,
  type Evidence,
  fencedLock,
  type Finding,
  type HistoryFormat,
  historyOf,
  type Interval,
  keyValue,
  type Limit,
  type LimitHit,
  log,
  type ModelName,
  modelNames,
  modelOf,
  models,
  multiRegister,
  multiRegisterAsFound,
  mutex,
  type Operation,
  operationsOf,
  type Outcome,
  type Placement,
  queue,
  readHistory,
  type Reading,
  type ReadingNote,
  type ReadOption,
  type ReadOptions,
  register,
  set,
  type Specification,
  stack,
  type Verdict,
} from "@lightcone/histories";

// Shrinking of failing runs, named anomalies, and mutants that test a suite of checks.
export { type Cause, causesOf } from "./causes/causes.ts";
export { anomaliesIn } from "./shrink/anomalies/anomalies.ts";
export { type Anomaly, type AnomalyName } from "./shrink/anomalies/anomaly.ts";
export { lostUpdate } from "./shrink/anomalies/lost-update.ts";
export { dirtyRead, nonMonotonicRead, staleRead } from "./shrink/anomalies/reads.ts";
export { splitBrain, twoHolders } from "./shrink/anomalies/split-brain.ts";
export { shrink, type ShrinkOptions, type ShrinkProgress, type Shrunk } from "./shrink/shrink.ts";
export { type Size } from "./shrink/size.ts";
export { byExploration } from "./mutants/by-exploration.ts";
export { bySweep, type SweepCheck } from "./mutants/by-sweep.ts";
export {
  type Catch,
  type Check,
  checkMutants,
  type Limited,
  type MutantReport,
  type MutantsReport,
} from "./mutants/check-mutants.ts";
export { mutantTable } from "./mutants/mutant-table.ts";

// Exhaustive exploration of a protocol or a transition system.
export {
  type Counterexample,
  type Exploration,
  type SecondSearch,
  type Strategy,
} from "./explore/exploration.ts";
export { explore } from "./explore/explore.ts";
export { type SearchOptions } from "./explore/options.ts";
export {
  type Explorer,
  type SharedExploration,
  shareExploration,
  type Sharing,
} from "./explore/parallel/share-exploration.ts";
export { type Alphabet } from "./explore/protocol/plan/membership.ts";
export { type NodeSymmetry, type Rename } from "./explore/protocol/plan/node-symmetry.ts";
export { type Bounds, type ExploreOptions } from "./explore/protocol/plan/options.ts";
export { type Time } from "./explore/protocol/plan/time-rules.ts";
export { type Progress } from "./explore/search/guard.ts";
export { type Limits } from "./explore/search/limits.ts";
export { type ExploreSystemOptions } from "./explore/transition-system/explore-system.ts";
export {
  type Symmetry,
  type Transition,
  type TransitionSystem,
} from "./explore/transition-system/transition-system.ts";
