export { inBrief } from "./in-brief.ts";
export { type Mutant, mutants } from "./mutants.ts";
export { type Bit, type Lock } from "./proofs.ts";
export { agreement, validity } from "./properties.ts";
export {
  decision,
  type Message,
  type Options,
  phaseMs,
  rules,
  type Rules,
  slowNodes,
  type State,
} from "./slow-nodes.ts";
export { type Attack, attacks, traitor } from "./traitors.ts";
export { type Trial, trial } from "./trial.ts";
