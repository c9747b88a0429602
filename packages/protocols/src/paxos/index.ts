/** Paxos: consensus on one value among nodes that crash and restart. */
export type { Ballot } from "./ballot.ts";
export { explorable, flexible, type Sizes, symmetryOf } from "./flexible.ts";
export {
  standardRules,
  type Message,
  type Options,
  type Promised,
  type Rules,
  singleDecree,
  type State,
  type Value,
} from "./single-decree.ts";
export { type Votes, votes } from "./votes.ts";
