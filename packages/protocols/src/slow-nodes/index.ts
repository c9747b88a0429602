export { inBrief } from "./in-brief.ts";
export type { Bit } from "./proofs.ts";
export { decision, type Message, type Options, type Rules, slowNodes, type State } from "./slow-nodes.ts";
export { type Trial, trial } from "./trial.ts";
