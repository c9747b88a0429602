/** `lightcone/protocols/pbft` */
export { type Clients, pbftClients } from "./client.ts";
export { viewOf } from "./new-view.ts";
export { standardRules, pbft } from "./pbft.ts";
export { deposed, equivocation, type Equivocation, takeover } from "./scenes.ts";
export type {
  Certificate,
  Message,
  Options,
  Proposal,
  Request,
  Rules,
  Service,
  State,
  Timer,
  Vote,
} from "./state.ts";
export { strategies, type Strategy, traitor } from "./traitors.ts";
export { type Attack, attacks, type Trial, trial } from "./trial.ts";
