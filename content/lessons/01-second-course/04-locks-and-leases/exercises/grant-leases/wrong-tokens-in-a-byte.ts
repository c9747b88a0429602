/** Tokens must keep growing for as long as the service runs. What happens to yours after many grants? */
import { defineProtocol, effects } from "lightcone/simulation";

type ServiceMessage = { type: "Ask"; attempt: number } | { type: "Grant"; attempt: number; token: number };
type ServiceTimer = "retry" | "expire";
type ServiceState = {
  isTaken: boolean;
  token: number;
  request: string | null;
  attempt: number;
};

const { send, reply, setTimer, cancelTimer } = effects<ServiceMessage, ServiceTimer>();

const attemptMs = 40;

function askForLease(state: ServiceState) {
  const attempt = state.attempt + 1;
  return [
    { ...state, attempt },
    send("lock", { type: "Ask", attempt }),
    setTimer("retry", { afterMs: attemptMs }),
  ] as const;
}

const leaseService = defineProtocol<ServiceState, ServiceMessage, ServiceTimer>({
  name: "lease service",
  init: () => [{ isTaken: false, token: 0, request: null, attempt: 0 }],
  onRequest(state, { id }) {
    return askForLease({ ...state, request: id });
  },
  onMessage: {
    Ask(state, { attempt }, { from }) {
      if (state.isTaken) return [state];
      const token = (state.token + 1) % 256;
      return [
        { ...state, isTaken: true, token },
        send(from, { type: "Grant", attempt, token }),
        setTimer("expire", { afterMs: attemptMs + 100 }),
      ];
    },
    Grant(state, { attempt, token }) {
      if (state.request === null) return [state];
      if (attempt !== state.attempt) return [state];
      return [{ ...state, request: null }, reply(state.request, token), cancelTimer("retry")];
    },
  },
  onTimer: {
    retry: askForLease,
    expire(state) {
      return [{ ...state, isTaken: false }];
    },
  },
});
