import { defineProtocol, effects } from "../index.ts";
import { drafting } from "./index.ts";

type State = { readonly log: readonly { readonly term: number }[] };
type Message = { type: "Add"; term: number } | { type: "Done" };
const { send, setTimer, reply } = effects<Message, "tick">();

defineProtocol<State, Message, "tick">({
  name: "typed drafts",
  init: () => [{ log: [] }],
  onMessage: {
    Add: drafting((state, { term }, { from }) => {
      state.log.push({ term });
      return [send(from, { type: "Done" })];
    }),
    Done: drafting((state) => {
      // @ts-expect-error a term is a number
      state.log[0]!.term = "1";
    }),
  },
  onTimer: { tick: drafting((_, { key }) => [setTimer("tick", { afterMs: 1 }, key)]) },
  onRequest: drafting((state, { id }) => [reply(id, state.log.length)]),
});

drafting((state: { count: number }, by: number) => void (state.count += by))({ count: 0 }, 1);
