import { defineRole, effects } from "lightcone/simulation";

type Operation =
  | { f: "get"; key: string }
  | { f: "put" | "append"; key: string; value: string };
type View = {
  number: number;
  primary: string | null;
  backup: string | null;
};

// Replace `never` with your messages, such as
// { type: "Hello"; name: string } | { type: "Bye" }
type Message = never;
// Do the same with the names of your timers, such as "tick" | "tock".
type Timer = never;

const { send, reply, redirect, setTimer } = effects<Message, Timer>();

type ViewService = object;

export const viewService = defineRole<ViewService, Message, Timer>({
  name: "view service",
  init: () => [{}],
  onMessage: {},
  onTimer: {},
});

export function currentView(state: ViewService): View {
  return { number: 0, primary: null, backup: null };
}

type Server = object;

export const server = defineRole<Server, Message, Timer>({
  name: "server",
  init: () => [{}],
  onRequest(state, request) {
    const operation = request.operation as Operation;
    return [state];
  },
  onMessage: {},
  onTimer: {},
});
