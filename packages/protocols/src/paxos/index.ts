/** Paxos: consensus on one value among nodes that crash and restart. */
export { type Ballot, ballotAfter, proposerOf } from "./ballot.ts";
export { explorable, flexible, type Sizes, symmetryOf } from "./flexible.ts";
export { mutants } from "./mutants.ts";
export * from "./properties.ts";
export {
  standardRules,
  type Message,
  type Options,
  pick,
  type Promised,
  type Proposal,
  type Rules,
  singleDecree,
  type State,
  type Value,
} from "./single-decree.ts";
export { type Votes, votes } from "./votes.ts";
