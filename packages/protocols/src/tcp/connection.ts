/** How a connection opens, continues and ends: the user's calls, and the work after each step. */
import { type Context, effects } from "@lightcone/simulation";
import { uncongested } from "./congestion.ts";
import { deliveredBytes, offerWindow } from "./receive.ts";
import { unmeasured } from "./retransmission-timer.ts";
import type { Segment } from "./segment.ts";
import { plus } from "./sequence.ts";
import { endOfData, timers, transmit } from "./send.ts";
import { type Phase, type State, type Tcp, type TcpStep, type Timer, userOf } from "./state.ts";

const { setTimer, cancelTimer, sync } = effects<Segment, Timer>();

const closed: State = {
  phase: "CLOSED",
  connection: 0,
  send: { iss: 0, una: 0, nxt: 0, max: 0, edge: 0 },
  receive: { irs: 0, nxt: 0, edge: 0, buffer: [], fin: null },
  trips: unmeasured,
  congestion: uncongested(0, 0),
  delivered: [],
  read: 0,
  ended: null,
};

/**
 * After a crash the used sequence numbers are unknown, so the node sends nothing for one segment lifetime (§3.4.3, "quiet time").
 */
export const afterCrash = (tcp: Tcp, connection: number): TcpStep => [
  { ...closed, connection },
  setTimer("wait", { afterMs: tcp.mslMs }),
];

/** Chooses a new initial sequence number, which the SYN will have. */
export function withInitialNumber(tcp: Tcp, state: State, context: Context): State {
  const iss = tcp.rules.initialSequenceNumber(context, state.connection);
  return {
    ...state,
    send: { iss, una: iss, nxt: iss, max: iss, edge: plus(iss, 1) },
    congestion: uncongested(tcp.mss, iss),
  };
}

/** The user calls OPEN. The number of connections is on disk only to name their bytes. */
export function open(tcp: Tcp, previous: State | null, context: Context): TcpStep {
  const { opens } = userOf(tcp, context.self, context.cluster);
  const { connection, ended } = previous ?? closed;
  const fresh: State = {
    ...closed,
    connection: connection + 1,
    receive: { ...closed.receive, edge: tcp.bufferBytes },
    ended,
  };
  if (opens === "passively") return [{ ...fresh, phase: "LISTEN" }, sync()];
  const [state, ...more] = proceed(
    tcp,
    closed,
    { ...withInitialNumber(tcp, fresh, context), phase: "SYN-SENT" },
    context,
  );
  return [state, sync(), ...more];
}

/**
 * Ends a connection and tells the user how. The user may then open another one. If a listener's connection ends before it is
 * established, the user is not told, and continues to listen (§3.10.7.4, "second, check the RST bit").
 */
export function end(
  tcp: Tcp,
  before: State,
  ended: Exclude<State["ended"], null>,
  context: Context,
): TcpStep {
  const { opens, connections } = userOf(tcp, context.self, context.cluster);
  const listens = before.phase === "SYN-RECEIVED" && opens === "passively";
  const over: State = listens
    ? { ...before, connection: before.connection - 1 }
    : { ...before, phase: "CLOSED", ended };
  const stop = [cancelTimer("retransmit"), cancelTimer("read")];
  if (over.connection >= connections && !listens) return [over, ...stop];
  const [state, ...more] = open(tcp, over, context);
  return [state, ...stop, ...more];
}

/** The work after each step: the user reads and closes, segments are sent, and timers are set. */
export function proceed(
  tcp: Tcp,
  before: State,
  after: State,
  context: Context,
  acknowledges = false,
): TcpStep {
  const [sent, ...segments] = transmit(tcp, readAtOnce(tcp, after, context), context, acknowledges);
  const [state, ...fin] = transmit(tcp, close(tcp, sent, context), context, false);
  const isNew = (phase: Phase) => state.phase === phase && before.phase !== phase;
  const { reads } = userOf(tcp, context.self, context.cluster);
  const hadRead = before.read === deliveredBytes(before);
  return [
    state,
    ...segments,
    ...fin,
    ...timers(tcp, before, state, context),
    ...(isNew("TIME-WAIT") ? [timeWait(tcp)] : []),
    ...(reads && hadRead && state.read < deliveredBytes(state)
      ? [setTimer("read", { afterMs: reads.everyMs })]
      : []),
  ];
}

/** TIME-WAIT lasts two segment lifetimes: one for a segment, and one for the answer to it (§3.6). */
export const timeWait = (tcp: Tcp) => setTimer("wait", { afterMs: tcp.rules.timeWait * tcp.mslMs });

function readAtOnce(tcp: Tcp, state: State, { self, cluster }: Context): State {
  const { reads } = userOf(tcp, self, cluster);
  const read = reads ? state.read : deliveredBytes(state);
  return offerWindow(tcp, read === state.read ? state : { ...state, read });
}

/** The user calls CLOSE after all its bytes are sent, either at once or after the peer has closed. */
function close(tcp: Tcp, state: State, context: Context): State {
  const { closes } = userOf(tcp, context.self, context.cluster);
  if (state.send.nxt !== endOfData(tcp, state, context)) return state;
  if (state.phase === "ESTABLISHED" && closes === "first") return { ...state, phase: "FIN-WAIT-1" };
  if (state.phase === "CLOSE-WAIT" && closes !== "never") return { ...state, phase: "LAST-ACK" };
  return state;
}
