/** A text that several people edit at once, also across a partition. */
export { type Edit, type Message, type Options, rga, type State } from "./rga.ts";
export type { Item } from "./sequence.ts";
export { sessionOf, textsOf } from "./session.ts";
export { treeView } from "./view.ts";
