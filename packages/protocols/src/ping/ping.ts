/**
 * Ping, the simplest failure detector: one node, the monitor, repeatedly asks all other nodes whether they are alive.
 * It suspects each node that does not answer within a fixed timeout.
 *
 * Paper: Chandra & Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996, §1 (query
 * and response).
 * Left out: adapting the timeout, and telling the other nodes about a suspicion.
 * Note: a late answer ends the suspicion. Each round restarts the timeout, so a timeout longer than the period
 * never expires, and the monitor notices no crash.
 */
import { defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, noLoss } from "../shared/assumptions.ts";
import { roundTripWithin } from "../shared/timing-assumptions.ts";

export type Message =
  | { readonly type: "Ping"; readonly round: number }
  | { readonly type: "Pong"; readonly round: number };

export type State = {
  readonly round: number; //                   the monitor's current round; on other nodes, that of the last Ping
  readonly waitingFor: readonly NodeId[]; //   the nodes that have not answered in this round
  readonly suspected: readonly NodeId[]; //    the nodes that the monitor believes to have crashed
};

export type Timer = "next round" | "timeout";

/** The monitor starts a round every `periodMs`, and waits `timeoutMs` for the answers. */
export type Options = { readonly periodMs: number; readonly timeoutMs: number };

const { send, broadcast, setTimer } = effects<Message, Timer>();

/** The first node of the cluster is the monitor. */
const isMonitor = (self: NodeId, cluster: readonly NodeId[]) => self === cluster[0];

const without = (nodes: readonly NodeId[], node: NodeId) => nodes.filter((other) => other !== node);

/**
 * The monitor pings all other nodes every `periodMs`, and suspects those that do not answer within `timeoutMs`.
 *
 * @example
 * simulate(ping({ periodMs: 200, timeoutMs: 100 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 150 })],
 *   until: { timeMs: 400 },
 * });
 */
export const ping = (options: Partial<Options> = {}) => {
  const { periodMs = 200, timeoutMs = 100 } = checkedOptions("ping", options, {
    periodMs: "number",
    timeoutMs: "number",
  });
  const startRound = (state: State, peers: readonly NodeId[]) => {
    const round = state.round + 1;
    return [
      { ...state, round, waitingFor: peers },
      ...broadcast(peers, { type: "Ping", round }),
      setTimer("timeout", { afterMs: timeoutMs }),
      setTimer("next round", { afterMs: periodMs }),
    ] as const;
  };

  return defineProtocol<State, Message, Timer>({
    name: "ping",
    view: ({ round, waitingFor, suspected }) => ({
      round,
      "waits for": waitingFor,
      role: suspected.length > 0 ? `suspects ${suspected.join(", ")}` : null,
    }),
    assumes: { ...crashesOnly, ...noLoss, ...roundTripWithin(timeoutMs) },

    init({ self, peers, cluster }) {
      const state: State = { round: 0, waitingFor: [], suspected: [] };
      return isMonitor(self, cluster) ? startRound(state, peers) : [state];
    },

    onTimer: {
      "next round": (state, { peers }) => startRound(state, peers),
      timeout: (state) => [{ ...state, suspected: state.waitingFor }],
    },

    onMessage: {
      Ping: (state, { round }, { from }) => [{ ...state, round }, send(from, { type: "Pong", round })],

      /** Any answer ends the suspicion, but only an answer to the latest Ping ends the wait. */
      Pong(state, { round }, { from }) {
        const isLate = round < state.round;
        const waitingFor = isLate ? state.waitingFor : without(state.waitingFor, from);
        return [{ ...state, waitingFor, suspected: without(state.suspected, from) }];
      },
    },

    always: {
      "strong accuracy: no node is suspected before it crashes": (nodes) => {
        const alive = nodes.filter(({ up }) => up);
        return alive.every(({ state }) => !alive.some(({ id }) => state.suspected.includes(id)));
      },
    },
  });
};
