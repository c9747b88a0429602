/**
 * The exchange of the Network Time Protocol — Mills, "Internet time synchronization: the network time protocol", IEEE
 * Trans. Communications 39(10), 1991; RFC 5905, §8. There are four readings. The client sends at T1 and receives at T4,
 * by its own clock. The server receives at T2 and answers at T3, by its clock. The offset is
 * ((T2 - T1) + (T3 - T4)) / 2, and the delay is (T4 - T1) - (T3 - T2), so the server's work affects neither. The error
 * of the offset is exactly half of the difference between the delays of the two messages, and therefore at most half of
 * the delay. If clocks drift, the error also grows with the exchange and with the age of the sample: the dispersion
 * (RFC 5905, §9.2). A client that returns after a crash asks again.
 * Left out: selecting servers, filtering samples, and adjusting the clock, which are most of NTP.
 */
import { type Context, defineProtocol, effects, type NodeId, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { driftWithin, noJumps } from "../shared/timing-assumptions.ts";
import { apartMs, toleranceMs } from "./drift.ts";

export type Message =
  | { readonly type: "Request"; readonly t1: number }
  | { readonly type: "Response"; readonly t1: number; readonly t2: number; readonly t3: number };

/** If clocks drift, the offset can be wrong by half of the delay and the dispersion when the client's clock reads `atMs`. */
export type Sample = {
  readonly offsetMs: number;
  readonly delayMs: number;
  readonly dispersionMs?: number;
  readonly atMs?: number;
};

export type State = {
  /**
   * The clock's reading at the start, the same instant for all nodes. Only the properties use it, to compare with real
   * time.
   */
  readonly startedMs: number;
  readonly waiting: Readonly<Record<NodeId, { readonly t1: number; readonly t2: number }>>; // requests at the server
  readonly sample: Sample | null; // the latest one
};

export type Timer = "request" | "respond";

/** The range of the server's time to answer, and the time between requests of a client. */
export type Options = {
  readonly workMs: readonly [number, number];
  readonly everyMs: number;
  /** The rate of each clock is within rho of real time. */
  readonly rho: number;
};

const { send, setTimer } = effects<Message, Timer>();

const rounded = (timeMs: number) => Number(timeMs.toFixed(1));

export const sampleOf = (t1: number, t2: number, t3: number, t4: number): Sample => ({
  offsetMs: (t2 - t1 + (t3 - t4)) / 2,
  delayMs: t4 - t1 - (t3 - t2),
});

/** The greatest possible error of a sample's offset when the client's clock reads `nowMs`. */
export const errorAt = (
  { delayMs, dispersionMs = 0, atMs = 0 }: Sample,
  nowMs: number,
  rho: number,
): number => delayMs / 2 + dispersionMs + apartMs(nowMs - atMs, rho);

/** Each client's sample, and how far it is from the difference of the clocks at the start. */
const samples = (nodes: readonly NodeView<State>[]) =>
  nodes
    .filter(({ state }, place) => place > 0 && state.sample !== null)
    .map(({ state: { sample, startedMs } }) => {
      const trueMs = nodes[0]!.state.startedMs - startedMs;
      return { sample: sample!, startedMs, offByMs: Math.abs(sample!.offsetMs - trueMs) };
    });

/**
 * Clients measure the offset of their clocks from that of the first node, as in NTP.
 *
 * @example
 * simulate(networkTime(), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 2_000 },
 * });
 */
export const networkTime = (options: Partial<Options> = {}, sample: typeof sampleOf = sampleOf) => {
  const {
    workMs = [1, 40],
    everyMs = 1_000,
    rho = 0,
  } = checkedOptions("networkTime", options, { workMs: "list", everyMs: "number", rho: "number" });
  const start = (startedMs: number, { self, cluster }: Context) =>
    [
      { startedMs, waiting: {}, sample: null },
      ...(self === cluster[0] ? [] : [setTimer("request", { betweenMs: [0, everyMs] })]),
    ] as const;

  const isWithinBound = (nodes: readonly NodeView<State>[]) =>
    samples(nodes).every(({ sample, startedMs, offByMs }) => {
      const { atMs = 0 } = sample;
      return offByMs <= errorAt(sample, atMs, rho) + apartMs(atMs - startedMs, rho) + toleranceMs(rho);
    });

  return defineProtocol<State, Message, Timer>({
    name: "network time",
    assumes: { ...benignFaults, ...driftWithin(rho), ...noJumps },

    init: (context) => start(context.clock, context),
    durable: ({ startedMs }) => startedMs, // only for the properties
    onRestart: start,

    onTimer: {
      request: (state, { clock, cluster }) => [
        state,
        send(cluster[0]!, { type: "Request", t1: clock }),
        setTimer("request", { afterMs: everyMs }),
      ],
      respond(state, { key, clock }) {
        const { [key]: asked, ...waiting } = state.waiting;
        return asked
          ? [{ ...state, waiting }, send(key, { type: "Response", ...asked, t3: clock })]
          : [state];
      },
    },

    onMessage: {
      Request: (state, { t1 }, { from, clock }) => [
        { ...state, waiting: { ...state.waiting, [from]: { t1, t2: clock } } },
        setTimer("respond", { betweenMs: workMs }, from),
      ],
      Response(state, { t1, t2, t3 }, { clock }) {
        const drift = rho === 0 ? {} : { dispersionMs: apartMs(clock - t1, rho), atMs: clock };
        return [{ ...state, sample: { ...sample(t1, t2, t3, clock), ...drift } }];
      },
    },

    view: ({ sample }) =>
      sample
        ? { offset: `${rounded(sample.offsetMs)} ms`, "round trip": `${rounded(sample.delayMs)} ms` }
        : {},
    label: (message) =>
      message.type === "Request"
        ? `Request(t1 = ${rounded(message.t1)})`
        : `Response(t2 = ${rounded(message.t2)}, t3 = ${rounded(message.t3)})`,

    always: {
      "an offset is off by half the delay at most": isWithinBound,
      "an offset is within its bound, which assumes clocks within rho of real time": isWithinBound,
    },

    sometimes: {
      "a client has a sample": (nodes) => samples(nodes).length > 0,
      "a sample is off by a quarter of the delay": (nodes) =>
        samples(nodes).some(({ offByMs, sample: { delayMs } }) => offByMs > delayMs / 4),
    },
  });
};
