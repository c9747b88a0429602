import { defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "read" } | { f: "add"; value: number };
type State = Record<string, never>; // Replace this with your own fields.

const { reply, sync } = effects<never, never>();

export const server = defineProtocol<State, never, never>({
  name: "server",
  init: () => [{}],
  onMessage: {},
  onTimer: {},
  onRequest: (state) => [state],
});
