/** A partition can last for any time, and the reader keeps waiting. Who answers that read afterward? */
import { defineProtocol, effects } from "lightcone/simulation";

type CacheRequest = { f: "read" } | { f: "write"; value: number };
type CacheState = {
  value: number;
  untilMs: number; // the end of the latest lease
  waiting: string[]; // ids of reads at a cache, or of writes at db
  next: number; // the value of the last waiting write
};
type CacheMessage = { type: "Fetch" } | { type: "Lease"; value: number; untilMs: number };
const { send, reply, setTimer } = effects<CacheMessage, "wake">();
const askDatabase = send("db", { type: "Fetch" });

const leasedCache = defineProtocol<CacheState, CacheMessage, "wake">({
  name: "read leases",
  init: () => [{ value: 0, untilMs: 0, waiting: [], next: 0 }],
  onRequest(state, { id, operation }, { clock }) {
    const request = operation as CacheRequest;
    const queued = { ...state, waiting: [...state.waiting, id] };
    if (request.f === "write") {
      const afterMs = Math.max(0, state.untilMs - clock);
      return [{ ...queued, next: request.value }, setTimer("wake", { afterMs })];
    }
    if (clock < state.untilMs) return [state, reply(id, state.value)];
    if (state.waiting.length === 0) return [queued, askDatabase];
    return [queued];
  },
  onMessage: {
    Fetch(state, _, { from, clock }) {
      const isWriteWaiting = state.waiting.length > 0;
      const untilMs = isWriteWaiting ? state.untilMs : clock + 100;
      return [{ ...state, untilMs }, send(from, { type: "Lease", value: state.value, untilMs })];
    },
    Lease(state, { value, untilMs }, { clock }) {
      if (clock >= untilMs + 10_000) return [{ ...state, waiting: [] }];
      if (clock >= untilMs) return [state, askDatabase];
      const replies = state.waiting.map((id) => reply(id, value));
      return [{ ...state, value, untilMs, waiting: [] }, ...replies];
    },
  },
  onTimer: {
    wake(state) {
      const replies = state.waiting.map((id) => reply(id, null));
      return [{ ...state, value: state.next, waiting: [] }, ...replies];
    },
  },
});
