export {
  benOr,
  standardRules,
  type Bit,
  type Message,
  type Options,
  type Rules,
  type State,
} from "./ben-or.ts";
export { firstDecision, type Size } from "./phases.ts";
export { keepUndecided } from "./scheduler.ts";
