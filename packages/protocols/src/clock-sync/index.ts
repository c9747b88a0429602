/** Algorithms that synchronize clocks although message delays are uncertain. */
export { averaging, type State } from "./averaging.ts";
export { cristian } from "./cristian.ts";
export { networkTime } from "./network-time.ts";
