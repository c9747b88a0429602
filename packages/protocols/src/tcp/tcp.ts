/**
 * TCP: two streams of bytes, complete and in order, over a network that loses, duplicates, delays and damages segments. RFC 9293
 * (2022), with the timer of RFC 6298 and the congestion control of RFC 5681 and RFC 6582 (NewReno). Two nodes have one connection
 * after another. The options describe their users: how they open and close, how many bytes they write, and how fast they read.
 * Left out: ports, urgent data, ABORT, delayed acknowledgments, Nagle's algorithm, limited transmit, a slow start after idle
 * times, explicit congestion notification, the secret part of initial sequence numbers, and all header options:
 * window scaling, timestamps, selective acknowledgments. Both ends know the maximum segment size.
 * Departs from the RFC: the user's bytes have numbers instead of contents. The end of the send window replaces SND.WND, SND.WL1
 * and SND.WL2. Two ends with full windows could refuse each other's acknowledgments forever (appendix A.2). To prevent this, a
 * segment without text is also acceptable at the end of the window, and a window probe does not count in the sequence number of
 * an acknowledgment. A pure acknowledgment that is not acceptable gets no answer, although the RFC sends one.
 */
import { defineProtocol, effects, Mistake } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { deliveryWithin, noJumps } from "../shared/timing-assumptions.ts";
import { andThen } from "../shared/and-then.ts";
import { arrive } from "./arrive.ts";
import { collapsed } from "./congestion.ts";
import { afterCrash, end, open, proceed } from "./connection.ts";
import { heard, probe } from "./keep-alive.ts";
import { tcpOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import { deliveredBytes, isAcceptable, isNext, offerWindow } from "./receive.ts";
import { backedOff, karn, measured } from "./retransmission-timer.ts";
import { isIntact, type Segment } from "./segment.ts";
import { distance } from "./sequence.ts";
import { isWaiting, retransmit } from "./send.ts";
import { type Options, type Rules, type State, type Tcp, type Timer, userOf } from "./state.ts";
import { label, view } from "./view.ts";

const { setTimer } = effects<Segment, Timer>();

/** A connection times out after this many attempts (§3.8.3), which take three minutes. */
const maximumAttempts = 7;

export const standard: Rules = {
  // §3.4.1: a clock that ticks every 4 µs, so that numbers repeat only after more than four hours.
  initialSequenceNumber: ({ clock }) => Math.floor(clock * 250) >>> 0,
  isIntact,
  measured,
  backedOff,
  sentAgain: karn,
  usableWindow: ({ send, congestion }) => Math.min(congestion.cwnd, distance(send.una, send.edge)),
  timeWait: 2,
  // RFC 1337: a reset may be the answer to an old segment, and must not end TIME-WAIT early.
  mayReset: ({ phase }) => phase !== "TIME-WAIT",
  isAcceptable,
  isNext,
};

/**
 * A TCP connection between two nodes. `users` says what the program at each end does.
 *
 * @example
 * simulate(tcp({ users: { A: { bytes: 4_000, closes: "never" } } }), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 1_000 },
 * });
 */
export function tcp(options: Partial<Options> = {}, rules: Rules = standard) {
  checkRules("tcp", rules, standard);
  const {
    users = {},
    mss = 1_000,
    bufferBytes = 0xffff,
    mslMs = 120_000,
  } = checkedOptions("tcp", options, tcpOptions);
  if (bufferBytes > 0xffff)
    throw new Mistake(`tcp({ bufferBytes }) is ${bufferBytes}: a window has 16 bits, so use at most 65,535.`);
  const it: Tcp = { users, mss: Math.min(mss, bufferBytes), bufferBytes, mslMs, rules };
  const arrives = (...[state, segment, context]: Arrival) =>
    heard(it, arrive(it, state, segment, context), segment, context);

  return defineProtocol<State, Segment, Timer>({
    name: "TCP",
    view: (state) => view(it, state),
    label,
    assumes: { ...benignFaults, ...noJumps, ...deliveryWithin(mslMs) },
    init: (context) => open(it, null, context),
    durable: ({ connection }) => connection,
    onRestart: (connection: number) => afterCrash(it, connection),

    onMessage: {
      SYN: arrives,
      "SYN ACK": arrives,
      ACK: arrives,
      "FIN ACK": arrives,
      RST: arrives,
      "RST ACK": arrives,
    },

    onTimer: {
      retransmit(state, context) {
        // A new connection's timer is set only after a disk write. By then its SYN may already be acknowledged.
        if (!isWaiting(it, state, context)) return [state];
        const { send, trips, congestion } = state;
        const isClosed = distance(send.una, send.edge) <= 0; // the peer's window is closed, which is not a loss
        if (trips.attempts >= maximumAttempts) return end(it, state, "timed out", context);
        const flight = distance(send.una, send.max);
        const loss = { flight, mss: it.mss, max: send.max, isFirst: trips.attempts === 0 };
        const late: State = {
          ...state,
          trips: { ...trips, ...it.rules.backedOff(trips), attempts: trips.attempts + 1 },
          send: { ...send, nxt: send.una },
          congestion: isClosed || flight === 0 ? congestion : collapsed(congestion, loss),
        };
        return andThen(retransmit(it, late, context), (after) => [
          after,
          setTimer("retransmit", { afterMs: after.trips.rtoMs }),
        ]);
      },

      wait: (state, context) =>
        state.phase === "TIME-WAIT" ? end(it, state, "closed", context) : open(it, state, context),

      "keep-alive": (state, context) => probe(it, state, context),

      read(state, context) {
        const { reads } = userOf(it, context.self, context.cluster);
        const there = deliveredBytes(state);
        const reader = { ...state, read: Math.min(there, state.read + reads!.bytes) };
        const told = offerWindow(it, reader); // a window that opens is announced at once
        const again = reader.read < there ? [setTimer("read", { afterMs: reads!.everyMs })] : [];
        return [...proceed(it, state, told, context, told !== reader), ...again];
      },
    },

    ...properties(it),
  });
}

type Arrival = Parameters<typeof arrive> extends [Tcp, ...infer Rest] ? Rest : never;
