export {
  abd,
  standardRules,
  type Ended,
  type Message,
  type Operation,
  type Options,
  type Pending,
  type Rules,
  type State,
  type Value,
} from "./abd.ts";
export { isNewer, type Tag } from "./tag.ts";
export { abdMutants } from "./mutants.ts";
export { atomicity, monotony, oneValue, requestedOnce } from "./properties.ts";
export { slowNews } from "./slow-news.ts";
export { readersAndWriters } from "./workload.ts";
export { abdInDoubt, confirmed, type InDoubt, type Unconfirmed } from "./in-doubt.ts";
