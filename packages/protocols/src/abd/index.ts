export {
  abd,
  standardRules,
  type Message,
  type Options,
  type Pending,
  type Rules,
  type State,
} from "./abd.ts";
export type { Tag } from "./tag.ts";
export { slowNews } from "./slow-news.ts";
export { readersAndWriters } from "./workload.ts";
export { abdInDoubt, confirmed, type InDoubt } from "./in-doubt.ts";
