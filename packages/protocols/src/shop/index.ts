export { incidents, fallacies, type Fallacy } from "./incidents.ts";
export { careful, type Machine, naive, nodes, type Options, type State } from "./messages.ts";
export { bytesCarried, type Network, open, photoTimesMs, report } from "./open.ts";
export { once, shop, sold } from "./shop.ts";
