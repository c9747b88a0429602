/** `lightcone/protocols/zab` */
export type { Difference, History } from "./history.ts";
export type { Application, Durable, Message, Options, Rules, State, Step, Timer } from "./state.ts";
export { zab, standardRules } from "./zab.ts";
export type { Zxid } from "./zxid.ts";
