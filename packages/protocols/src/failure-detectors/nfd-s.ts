/**
 * NFD-S, the failure detector with freshness points. The first node sends heartbeat i at time i * eta, and all others
 * monitor it. At freshness point i, which is i * eta + delta, all heartbeats before number i become stale. A monitor
 * without a fresher one suspects the sender.
 *
 * So it detects every crash within eta + delta, whatever the delays were. If instead a timeout started when a heartbeat
 * arrives, an early heartbeat would give the next one more time. A node that returns after a crash reads from its clock
 * which number is next.
 * Paper: Chen, Toueg & Aguilera, "On the quality of service of failure detectors", IEEE Trans. Computers 51(5), 2002,
 * §3 (synchronized clocks).
 * Left out: the variants for unsynchronized clocks (NFD-U, NFD-E).
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { clocksWithinBounds } from "../shared/timing-assumptions.ts";

export type Message = { readonly type: "Heartbeat"; readonly number: number };

export type State = {
  readonly sent: number; //                     the number of heartbeats that the monitored node has sent
  readonly highest: number; //                  the highest heartbeat number received, 0 for none
  readonly freshness: number; //                the last freshness point that has passed, 0 for none
  readonly suspected: readonly NodeId[]; //     the detector's output
};

export type Timer = "heartbeat" | "freshness point";

/** The time between heartbeats, and the time that a heartbeat has to arrive. */
export type Options = { readonly etaMs: number; readonly deltaMs: number };

const { broadcast, setTimer } = effects<Message, Timer>();

/** Updates the output: a monitor trusts the sender exactly while it has a fresh heartbeat. */
const judged = (state: Omit<State, "suspected">, monitored: NodeId): State => {
  const isFresh = state.highest > 0 && state.highest >= state.freshness;
  return { ...state, suspected: isFresh ? [] : [monitored] };
};

export const nfdS = (options: Partial<Options> = {}) => {
  const { etaMs = 1_000, deltaMs = 500 } = checkedOptions("nfdS", options, {
    etaMs: "number",
    deltaMs: "number",
  });
  const start = (nowMs: number, { self, cluster }: Context) => {
    const isMonitored = self === cluster[0];
    const firstMs = isMonitored ? 0 : deltaMs;
    const passed = Math.max(0, Math.floor((nowMs - firstMs) / etaMs)); // heartbeats or freshness points before now
    const next = { afterMs: (passed + 1) * etaMs + firstMs - nowMs };
    return isMonitored
      ? ([{ sent: passed, highest: 0, freshness: 0, suspected: [] }, setTimer("heartbeat", next)] as const)
      : ([
          judged({ sent: 0, highest: 0, freshness: passed }, cluster[0]!),
          setTimer("freshness point", next),
        ] as const);
  };

  return defineProtocol<State, Message, Timer>({
    name: "NFD-S",
    assumes: { ...benignFaults, ...clocksWithinBounds },

    init: (context) => start(0, context),
    durable: () => null,
    onRestart: (_: null, context) => start(context.clock, context),

    onTimer: {
      heartbeat(state, { peers }) {
        const number = state.sent + 1;
        return [
          { ...state, sent: number },
          ...broadcast(peers, { type: "Heartbeat", number }),
          setTimer("heartbeat", { afterMs: etaMs }),
        ];
      },

      "freshness point"(state, { cluster }) {
        const passed = { ...state, freshness: state.freshness + 1 };
        return [judged(passed, cluster[0]!), setTimer("freshness point", { afterMs: etaMs })];
      },
    },

    onMessage: {
      Heartbeat: (state, { number }, { from }) => [
        judged({ ...state, highest: Math.max(state.highest, number) }, from),
      ],
    },

    always: {
      "a monitor trusts exactly while its heartbeat is fresh": (nodes) =>
        nodes
          .slice(1)
          .every(({ state }) =>
            state.suspected.length === 0
              ? state.highest > 0 && state.highest >= state.freshness
              : state.highest < Math.max(1, state.freshness),
          ),
    },

    onStep: {
      "trust begins with a heartbeat, suspicion at a freshness point": (before, { kind }, after) =>
        before.suspected.length === after.suspected.length ||
        kind === "restart" ||
        kind === (after.suspected.length === 0 ? "message" : "timer"),
    },

    sometimes: {
      "the monitored node is trusted": (nodes) =>
        nodes.slice(1).some(({ state }) => state.suspected.length === 0),
      "a heartbeat came too late": (nodes) =>
        nodes
          .slice(1)
          .some(({ state }) => state.suspected.length === 1 && state.highest > 0 && state.freshness > 0),
    },
  });
};
