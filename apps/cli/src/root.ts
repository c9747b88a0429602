/**
 * The entry point `lightcone`: enough to write, run, test and explore a protocol, and to check a history. Each name is the same
 * object as in its own module, which has many more.
 */
export {
  asynchronous,
  clog,
  closedLoop,
  type Context,
  crash,
  crashRecovery,
  crashStop,
  defineProtocol,
  delay,
  drop,
  duplicate,
  effects,
  type Fault,
  links,
  lossy,
  type NodeId,
  partiallySynchronous,
  partition,
  type Protocol,
  restart,
  simulate,
  type Step,
  storyOf,
  sweep,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
export {
  casRegister,
  checkLinearizability,
  classify,
  counter,
  explore,
  historyOf,
  keyValue,
  readHistory,
  shrink,
  type Specification,
} from "@lightcone/checkers";
export { judgmentText, testService } from "@lightcone/checkers/judge";
