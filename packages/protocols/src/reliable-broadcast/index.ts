export * as bracha from "./bracha.ts";
export { brachaBroadcast } from "./bracha.ts";
export { reliableBroadcastMutants } from "./mutants.ts";
export { type Message, type Options, reliableBroadcast, type State } from "./reliable-broadcast.ts";
export { anyScript, type Script, speaker, twoFaced } from "./traitors.ts";
