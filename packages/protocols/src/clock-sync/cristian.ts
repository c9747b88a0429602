/**
 * Probabilistic clock synchronization — Cristian, Distributed Computing 3, 1989. A client asks the server for the time,
 * and the answer T arrives after a round trip of D. Each message takes at least `min`, so the server's clock now reads
 * between T + min and T + D - min. The middle of this range, T + D / 2, is off by at most D / 2 - min. A fast round
 * trip gives a better estimate than a slow one, so the client asks several times and keeps the best. If clocks drift,
 * the error also grows with the round trip and with the age of the estimate. A client that returns after a crash asks
 * again.
 * Left out: giving up if no round trip was fast enough, and setting the clock.
 */
import { type Context, defineProtocol, effects, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { driftWithin, noJumps } from "../shared/timing-assumptions.ts";
import { apartMs, toleranceMs } from "./drift.ts";
import { cristianOptions } from "./option-rules.ts";

export type Message =
  | { readonly type: "Ask"; readonly askedMs: number }
  | { readonly type: "Answer"; readonly askedMs: number; readonly serverMs: number };

/**
 * How far the server's clock is ahead of the client's, and the greatest possible error. If clocks drift, that is the
 * error when the client's clock reads `atMs`.
 */
export type Estimate = { readonly aheadMs: number; readonly errorMs: number; readonly atMs?: number };

export type State = {
  /**
   * The clock's reading at the start, the same instant for all nodes. Only the properties use it, to compare with real
   * time.
   */
  readonly startedMs: number;
  readonly left: number; //                     the number of attempts left
  readonly best: Estimate | null; //            the estimate from the fastest round trip
};

export type Timer = "ask";

/** The minimal delay of a message, the number of attempts, and the time between them. */
export type Options = {
  readonly minMs: number;
  readonly attempts: number;
  readonly everyMs: number;
  /** The rate of each clock is within rho of real time. */
  readonly rho: number;
};

const { send, setTimer } = effects<Message, Timer>();

/** The middle of the possible range, and half of its length. */
export const estimateOf = (serverMs: number, askedMs: number, nowMs: number, minMs: number): Estimate => {
  const roundTripMs = nowMs - askedMs;
  return { aheadMs: serverMs + roundTripMs / 2 - nowMs, errorMs: roundTripMs / 2 - minMs };
};

/** The greatest possible error of an estimate when the client's clock reads `nowMs`. */
export const errorAt = ({ errorMs, atMs = 0 }: Estimate, nowMs: number, rho: number): number =>
  errorMs + apartMs(nowMs - atMs, rho);

/** Each client's estimate, and how far it is from the difference of the clocks at the start. */
const clients = (nodes: readonly NodeView<State>[]) =>
  nodes.slice(1).flatMap(({ state: { startedMs, best } }) => {
    const aheadMs = nodes[0]!.state.startedMs - startedMs;
    return best === null ? [] : [{ ...best, startedMs, offByMs: Math.abs(best.aheadMs - aheadMs) }];
  });

/**
 * Cristian's algorithm: a node asks a time server, and bounds the error by the round trip.
 *
 * @example
 * simulate(cristian({ attempts: 2, minMs: 0 }), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), clocks: offsetClocks({ withinMs: 100 }) }),
 *   until: { timeMs: 500 },
 * });
 */
export const cristian = (options: Partial<Options> = {}, estimate: typeof estimateOf = estimateOf) => {
  const {
    minMs = 5,
    attempts = 5,
    everyMs = 200,
    rho = 0,
  } = checkedOptions("cristian", options, cristianOptions);
  const start = (startedMs: number, { self, cluster }: Context) =>
    [
      { startedMs, left: attempts, best: null },
      ...(self === cluster[0] || attempts === 0 ? [] : [setTimer("ask", { betweenMs: [0, everyMs] })]),
    ] as const;

  const isWithinBound = (nodes: readonly NodeView<State>[]) =>
    clients(nodes).every(
      ({ offByMs, errorMs, atMs = 0, startedMs }) =>
        offByMs <= errorMs + apartMs(atMs - startedMs, rho) + toleranceMs(rho),
    );

  return defineProtocol<State, Message, Timer>({
    name: "Cristian's clock synchronization",
    assumes: { ...benignFaults, ...driftWithin(rho), ...noJumps },

    init: (context) => start(context.clock, context),
    durable: ({ startedMs }) => startedMs, // only for the properties
    onRestart: start,

    onTimer: {
      ask: (state, { clock, cluster }) => [
        { ...state, left: state.left - 1 },
        send(cluster[0]!, { type: "Ask", askedMs: clock }),
        ...(state.left > 1 ? [setTimer("ask", { afterMs: everyMs })] : []),
      ],
    },

    onMessage: {
      Ask: (state, { askedMs }, { from, clock }) => [
        state,
        send(from, { type: "Answer", askedMs, serverMs: clock }),
      ],
      Answer(state, { askedMs, serverMs }, { clock }) {
        const made = estimate(serverMs, askedMs, clock, minMs);
        const found =
          rho === 0 ? made : { ...made, errorMs: made.errorMs + apartMs(clock - askedMs, rho), atMs: clock };
        const isWorse = state.best !== null && errorAt(state.best, clock, rho) <= found.errorMs;
        return [isWorse ? state : { ...state, best: found }];
      },
    },

    always: {
      "an estimate is off by half the round trip less the minimum, at most": isWithinBound,
      "an estimate is within its bound, which assumes clocks within rho of real time and no message faster than the minimum":
        isWithinBound,
    },

    onStep: {
      "an estimate only gets better": (before, { kind }, after) =>
        before.best === null ||
        kind === "restart" ||
        (after.best !== null && after.best.errorMs <= errorAt(before.best, after.best.atMs ?? 0, rho)),
    },

    sometimes: {
      "a client has an estimate": (nodes) => clients(nodes).length > 0,
      "an estimate is off by half of what it may be": (nodes) =>
        clients(nodes).some(({ offByMs, errorMs }) => offByMs > errorMs / 2),
    },
  });
};
