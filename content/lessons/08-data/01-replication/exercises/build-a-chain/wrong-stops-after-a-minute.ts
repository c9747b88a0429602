/** No server crashes, so the link will come back. Who repeats the message then? */
import { type Context, defineProtocol, effects, type Step } from "lightcone/simulation";

type Operation = { f: "append"; value: string } | { f: "read" };
type Entry = { id: string; value: string };
/** The successor has the first `acked` entries. */
type State = { log: Entry[]; acked: number; tries?: number };
type Message = { type: "Pass"; index: number; entry: Entry } | { type: "Ack"; length: number };
type Timer = "repeat";
const { send, reply, setTimer } = effects<Message, Timer>();

function successor({ cluster, self }: Context) {
  return cluster[cluster.indexOf(self) + 1];
}

/** Sends the first entry that the successor has not acknowledged. */
function passOn(state: State, context: Context): Step<State, Message, Timer> {
  const to = successor(context);
  const entry = state.log[state.acked];
  if (!to || !entry) return [state];
  return [state, send(to, { type: "Pass", index: state.acked, entry }), setTimer("repeat", { afterMs: 50 })];
}

const chain = defineProtocol<State, Message, Timer>({
  name: "chain",
  init: () => [{ log: [], acked: 0 }],
  onRequest(state, request, context) {
    const operation = request.operation as Operation;
    if (operation.f === "read") {
      const values = state.log.map(({ value }) => value);
      return [state, reply(request.id, values)];
    }
    const entry = { id: request.id, value: operation.value };
    return passOn({ ...state, log: [...state.log, entry] }, context);
  },
  onMessage: {
    Pass(state, { index, entry }, context) {
      function ack({ log }: State) {
        return send(context.from, { type: "Ack", length: log.length });
      }
      if (index !== state.log.length) return [state, ack(state)];
      const next = { ...state, log: [...state.log, entry] };
      const isTail = !successor(context);
      if (isTail) return [next, ack(next), reply(entry.id, null)];
      return [...passOn(next, context), ack(next)];
    },
    Ack(state, { length }, context) {
      if (length <= state.acked) return [state];
      return passOn({ ...state, acked: length, tries: 0 }, context);
    },
  },
  onTimer: {
    repeat(state, context) {
      const tries = (state.tries ?? 0) + 1;
      return tries > 1_200 ? [state] : passOn({ ...state, tries }, context);
    },
  },
  view: ({ log }) => ({
    log: { entries: log.map(({ value }) => value) },
  }),
});
