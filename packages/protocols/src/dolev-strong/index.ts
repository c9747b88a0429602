export { conspirator, type Move, type Plot } from "./coalition.ts";
export { type Chain, dolevStrong, opened, type Options, senderFault, type State } from "./dolev-strong.ts";
