/**
 * Heartbeats with adaptive timeouts: an eventually perfect failure detector under partial synchrony. Every node sends
 * heartbeats to all others, and suspects a node that is silent for too long. A heartbeat from a suspected node shows
 * that the timeout was too short, so it grows.
 * Paper: Chandra & Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996, which
 * builds an eventually perfect detector for the models of Dwork, Lynch & Stockmeyer.
 * A node that returns after a crash begins again with the first timeout.
 * Left out: shortening a timeout again, and telling other nodes about suspicions.
 * Departures: by default, a mistake doubles the timeout instead of adding a constant. Once delays are below delta, a
 * node therefore makes at most ceil(log2((period + delta) / first timeout)) mistakes about each other node.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults, noLossAfterGst } from "../shared/assumptions.ts";
import { eventualBounds } from "../shared/timing-assumptions.ts";

export type Message = { readonly type: "Heartbeat" };

/** The failure detector module of one node: its output, and the timeouts it has learned. */
export type State = {
  readonly suspected: readonly NodeId[]; //                     the nodes it believes to have crashed, sorted
  readonly timeoutMs: Readonly<Record<NodeId, number>>; //      how long it waits for each peer
};

export type Timer = "beat" | "silence";

export type Options = {
  /** The time between heartbeats, and the first timeout. */
  readonly periodMs: number;
  readonly firstTimeoutMs: number;
  /** Computes the new timeout after a mistake, from the old one. */
  readonly learn: Learn;
};

export type Learn = (timeoutMs: number) => number;

const double: Learn = (timeoutMs) => 2 * timeoutMs;

const { broadcast, setTimer } = effects<Message, Timer>();

export const trustAll = (peers: readonly NodeId[], firstTimeoutMs: number): State => ({
  suspected: [],
  timeoutMs: Object.fromEntries(peers.map((peer) => [peer, firstTimeoutMs])),
});

/** Nothing arrived from a peer during its whole timeout. */
export const suspect = (module: State, peer: NodeId): State =>
  module.suspected.includes(peer) ? module : { ...module, suspected: [...module.suspected, peer].sort() };

/** A heartbeat arrived. If its sender was suspected, that was a mistake, and its timeout grows. */
export const trust = (module: State, peer: NodeId, learn: Learn = double): State =>
  module.suspected.includes(peer)
    ? {
        suspected: module.suspected.filter((other) => other !== peer),
        timeoutMs: { ...module.timeoutMs, [peer]: learn(module.timeoutMs[peer]!) },
      }
    : module;

/**
 * Every node sends heartbeats, and suspects a peer that is silent for longer than a timeout.
 *
 * @example
 * simulate(heartbeat({ periodMs: 100, firstTimeoutMs: 150 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 250 })],
 *   until: { timeMs: 500 },
 * });
 */
export const heartbeat = (options: Partial<Options> = {}) => {
  const {
    periodMs = 100,
    firstTimeoutMs = periodMs,
    learn = double,
  } = checkedOptions("heartbeat", options, {
    periodMs: "number",
    firstTimeoutMs: "number",
    learn: "function",
  });
  const beat = (peers: readonly NodeId[]) => [
    ...broadcast(peers, { type: "Heartbeat" }),
    setTimer("beat", { afterMs: periodMs }),
  ];
  const watch = ({ timeoutMs }: State, peer: NodeId) =>
    setTimer("silence", { afterMs: timeoutMs[peer]! }, peer);

  return defineProtocol<State, Message, Timer>({
    name: "heartbeat",
    view: ({ suspected }) => ({ role: suspected.length > 0 ? `suspects ${suspected.join(", ")}` : null }),
    assumes: { ...benignFaults, ...noLossAfterGst, ...eventualBounds },

    init({ peers }: Context) {
      const module = trustAll(peers, firstTimeoutMs);
      return [module, ...beat(peers), ...peers.map((peer) => watch(module, peer))];
    },

    onTimer: {
      beat: (module, { peers }) => [module, ...beat(peers)],
      silence: (module, { key }) => [suspect(module, key)],
    },

    onMessage: {
      Heartbeat(before, _, { from }) {
        const module = trust(before, from, learn);
        return [module, watch(module, from)];
      },
    },

    onStep: {
      "whoever was suspected by mistake gets the timeout that was learned": (before, { kind }, after) =>
        before === after ||
        kind === "restart" ||
        before.suspected
          .filter((peer) => !after.suspected.includes(peer))
          .every((peer) => after.timeoutMs[peer] === learn(before.timeoutMs[peer]!)),
      "a suspicion is taken back only by a sign of life": (before, event, after) =>
        before === after ||
        event.kind === "message" ||
        event.kind === "restart" ||
        before.suspected.every((peer) => after.suspected.includes(peer)),
    },

    sometimes: {
      "a node is suspected": (nodes) => nodes.some(({ state }) => state.suspected.length > 0),
      "a mistake was learned from": (nodes) =>
        nodes.some(({ state }) => Object.values(state.timeoutMs).some((ms) => ms > firstTimeoutMs)),
    },
  });
};
