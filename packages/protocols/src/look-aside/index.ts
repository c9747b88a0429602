/** A cache beside a database, with leases against stale sets and thundering herds. */
export { lookAside } from "./look-aside.ts";
export type { Message, Options, State } from "./messages.ts";
