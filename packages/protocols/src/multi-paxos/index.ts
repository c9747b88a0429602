/** `lightcone/protocols/multi-paxos` */
export { standardRules, multiPaxos } from "./multi-paxos.ts";
export type {
  Command,
  Durable,
  Message,
  Options,
  Promised,
  Replica,
  Rules,
  Slot,
  State,
  Timer,
} from "./state.ts";
