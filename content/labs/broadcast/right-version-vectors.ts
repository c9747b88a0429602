// No hub and no acknowledgments. Each origin numbers its values, and neighbors regularly say how many they have of each.
import { defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "broadcast"; value: number } | { f: "read" };
type Logs = Record<string, number[]>;
type Vector = Record<string, number>;
type State = { logs: Logs; heard: Record<string, Vector> };
/** `tails` are the ends of the sender's logs, and `lengths` their whole lengths. */
type Message = { type: "Exchange"; lengths: Vector; tails: Logs };

const { reply, send, setTimer, sync } = effects<Message, "exchange">();
const later = setTimer("exchange", { betweenMs: [380, 420] });

function exchangeWith({ logs, heard }: State, node: string) {
  const message: Message = { type: "Exchange", lengths: {}, tails: {} };
  for (const [origin, log] of Object.entries(logs)) {
    message.lengths[origin] = log.length;
    const tail = log.slice(heard[node]?.[origin] ?? 0);
    if (tail.length > 0) message.tails[origin] = tail;
  }
  return send(node, message);
}

export const broadcaster = defineProtocol<State, Message, "exchange">({
  name: "version vectors",
  init: () => [{ logs: {}, heard: {} }, later],

  onRequest(state, request, { self }) {
    const operation = request.operation as Operation;
    if (operation.f === "read") return [state, sync(), reply(request.id, Object.values(state.logs).flat())];
    const own = [...new Set([...(state.logs[self] ?? []), operation.value])];
    return [{ ...state, logs: { ...state.logs, [self]: own } }, sync(), reply(request.id, null)];
  },

  onMessage: {
    Exchange(state, { lengths, tails }, { from }) {
      const logs = { ...state.logs };
      for (const [origin, tail] of Object.entries(tails)) {
        const log = logs[origin] ?? [];
        const missing = lengths[origin]! - log.length;
        if (missing > 0) logs[origin] = [...log, ...tail.slice(-missing)];
      }
      return [{ logs, heard: { ...state.heard, [from]: lengths } }];
    },
  },

  onTimer: {
    exchange: (state, { neighbors }) => [
      state,
      later,
      sync(),
      ...neighbors.map((node) => exchangeWith(state, node)),
    ],
  },

  durable: (state) => state.logs,
  onRestart: (logs: Logs) => [{ logs, heard: {} }, later],
});
