/** Histories, the specifications of objects, and the checks of linearizability and weaker consistency models. */

// `lightcone/checkers` publishes these names.
export {
  classify,
  type Classification,
  type ClassifyOptions,
  type ConsistencyModel,
} from "./consistency/classify.ts";
export { type Finding } from "./consistency/finding.ts";
export { historyOf, type Interval } from "./history/intervals.ts";
export { type Operation, operationsOf } from "./history/operation.ts";
export { readHistory } from "./history/read-history.ts";
export type { Reading, ReadOptions } from "./history/reading.ts";
export type { Limit } from "./linearizability/allowance.ts";
export { checkLinearizability } from "./linearizability/check-linearizability.ts";
export { type Placement } from "./linearizability/search.ts";
export { type Evidence, type Verdict } from "./linearizability/verdict.ts";
export { counter } from "./specifications/counter.ts";
export { keyValue } from "./specifications/key-value.ts";
export { fencedLock, mutex } from "./specifications/locks.ts";
export { multiRegister } from "./specifications/multi-register.ts";
export { casRegister, register } from "./specifications/register.ts";
export { log, queue, stack } from "./specifications/sequences.ts";
export { set } from "./specifications/set.ts";
export {
  type AnySpecification,
  describeCall,
  type Outcome,
  type Specification,
} from "./specifications/specification.ts";

// Only for other packages of the workspace.
export { itemsOf } from "./explanation/by-values.ts";
export { allowedWords, clientName, wrongAnswerWords } from "./explanation/words.ts";
export { areEqual } from "./history/equality.ts";
export { failedIn, hasFailed } from "./history/failed.ts";
export { conflictKinds } from "./linearizability/verdict.ts";
export { keyOf } from "./specifications/by-name.ts";
export { brief, type Call, callOf, operationWords } from "./specifications/specification.ts";
