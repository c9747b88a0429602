/** `lightcone/protocols/pbft` */
export { type Clients, pbftClients } from "./client.ts";
export { type BrokenPbft, mutants } from "./mutants.ts";
export { lastStable, latest, toPropose, viewOf } from "./new-view.ts";
export { standardRules, pbft, standard } from "./pbft.ts";
export * from "./properties.ts";
export { deposed, equivocation, type Equivocation, takeover } from "./scenes.ts";
export type {
  Certificate,
  Checkpoint,
  Message,
  NewView,
  Options,
  Proof,
  Proposal,
  Request,
  Rules,
  Service,
  Slot,
  State,
  Timer,
  ViewChange,
  Vote,
} from "./state.ts";
export { strategies, type Strategy, traitor } from "./traitors.ts";
export { type Plot, twoFaced } from "./two-faced.ts";
export { type Attack, attacks, type Trial, trial } from "./trial.ts";
