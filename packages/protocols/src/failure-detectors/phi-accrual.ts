/**
 * The phi accrual failure detector, with a fixed threshold for phi as in Cassandra and Akka. Every node sends
 * heartbeats to all others, and records the latest gaps between the heartbeats of each peer. From them it computes phi,
 * and suspects a peer when phi reaches the threshold. During a silence, phi can only grow, so the node knows that time
 * in advance and sets a timer for it. A node that returns after a crash begins with new records.
 * Paper: Hayashibara, Défago, Yared & Katayama, "The phi accrual failure detector", SRDS 2004, §4.
 * Left out: several thresholds for different users of the same phi, which is the main purpose of accrual detectors
 * (`phi.ts` computes phi itself). The gap caused by a lost heartbeat counts like any other.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { clocksWithinBounds } from "../shared/timing-assumptions.ts";
import { phiAccrualOptions } from "./option-rules.ts";
import { describeGaps, type Gaps, silenceAt } from "./phi.ts";

export type Message = { readonly type: "Heartbeat" };

/** The record of one peer's heartbeats. */
export type Arrivals = {
  readonly lastMs: number; //                   the arrival of the last one, on this node's clock
  readonly gapsMs: readonly number[]; //        the latest gaps between arrivals, newest last
};

export type State = {
  readonly suspected: readonly NodeId[]; //     the detector's output, sorted
  readonly arrivals: Readonly<Record<NodeId, Arrivals>>;
};

export type Timer = "beat" | "threshold";

export type Options = {
  readonly periodMs: number;
  /** A peer is suspected when phi reaches this level; 8 in Cassandra. */
  readonly threshold: number;
  readonly distribution: Gaps["kind"];
  /** The number of gaps to keep; 1,000 in the paper. */
  readonly window: number;
  /** The minimum standard deviation to assume. */
  readonly floorMs: number;
};

const { broadcast, setTimer } = effects<Message, Timer>();

/** Akka uses a monotonic clock. If this clock was set back, the gap counts as 0. */
const gap = (fromMs: number, toMs: number): number => Math.max(0, toMs - fromMs);

/**
 * The accrual detector: a node suspects a peer whose silence is too unlikely, given its earlier heartbeats.
 *
 * @example
 * simulate(phiAccrual({ periodMs: 100, threshold: 3 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 250 })],
 *   until: { timeMs: 600 },
 * });
 */
export const phiAccrual = (options: Partial<Options> = {}) => {
  const {
    periodMs = 100,
    threshold = 8,
    distribution = "normal",
    window = 100,
    floorMs = 5,
  } = checkedOptions("phiAccrual", options, phiAccrualOptions);
  const beat = (peers: readonly NodeId[]) => [
    ...broadcast(peers, { type: "Heartbeat" }),
    setTimer("beat", { afterMs: periodMs }),
  ];
  const watch = ({ gapsMs }: Arrivals, peer: NodeId) => {
    const silenceMs = silenceAt(threshold, describeGaps(distribution, gapsMs, floorMs));
    return setTimer("threshold", { afterMs: Math.max(0, silenceMs) }, peer); // a low threshold may be reached at once
  };
  /** The assumption before any measurement: one period, plus or minus a quarter. */
  const guess = (nowMs: number): Arrivals => ({
    lastMs: nowMs,
    gapsMs: [0.75 * periodMs, 1.25 * periodMs],
  });

  return defineProtocol<State, Message, Timer>({
    name: "phi accrual",
    assumes: { ...benignFaults, ...clocksWithinBounds },

    init({ peers, clock }: Context) {
      const arrivals = Object.fromEntries(peers.map((peer) => [peer, guess(clock)]));
      const watching = peers.map((peer) => watch(arrivals[peer]!, peer));
      return [{ suspected: [], arrivals }, ...beat(peers), ...watching];
    },

    onTimer: {
      beat: (state, { peers }) => [state, ...beat(peers)],
      threshold: (state, { key }) => [{ ...state, suspected: [...state.suspected, key].sort() }],
    },

    onMessage: {
      Heartbeat(state, _, { from, clock }) {
        const { lastMs, gapsMs } = state.arrivals[from]!;
        const known = { lastMs: clock, gapsMs: [...gapsMs, gap(lastMs, clock)].slice(-window) };
        const suspected = state.suspected.filter((peer) => peer !== from);
        return [{ suspected, arrivals: { ...state.arrivals, [from]: known } }, watch(known, from)];
      },
    },

    onStep: {
      "a heartbeat adds the time since the one before": (before, { kind }, after) =>
        Object.keys(after.arrivals).every((peer) => {
          const old = before.arrivals[peer]!;
          const now = after.arrivals[peer]!;
          const isAdded = kind === "message" && now.gapsMs.at(-1) === gap(old.lastMs, now.lastMs);
          return now === old || isAdded || kind === "restart";
        }),
      "a suspicion is taken back only by a sign of life": (before, { kind }, after) =>
        kind === "message" ||
        kind === "restart" ||
        before.suspected.every((peer) => after.suspected.includes(peer)),
    },

    sometimes: {
      "a node is suspected": (nodes) => nodes.some(({ state }) => state.suspected.length > 0),
      "a gap was measured": (nodes) =>
        nodes.some(({ state }) => Object.values(state.arrivals).some(({ gapsMs }) => gapsMs.length > 2)),
    },
  });
};
