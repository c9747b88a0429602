/** Sending of segments — RFC 9293, §3.8. */
import { type Context, effects } from "@lightcone/simulation";
import { type Segment, segmentOf } from "./segment.ts";
import { distance, isBefore, latest, plus, type SequenceNumber } from "./sequence.ts";
import { type Phase, type State, type Tcp, type TcpStep, type Timer, userOf } from "./state.ts";

const { send, setTimer, cancelTimer } = effects<Segment, Timer>();

const hasClosed: readonly Phase[] = ["FIN-WAIT-1", "FIN-WAIT-2", "CLOSING", "LAST-ACK", "TIME-WAIT"];
const isOpening = ({ phase }: State) => phase === "SYN-SENT" || phase === "SYN-RECEIVED";

/** The sequence number after the user's last byte. Until the SYN is acknowledged, no data may follow it. */
export const endOfData = (tcp: Tcp, state: State, { self, cluster }: Context): SequenceNumber =>
  plus(state.send.iss, 1 + (isOpening(state) ? 0 : userOf(tcp, self, cluster).bytes));

/** The same, including the FIN once the user has closed. */
export const endOf = (tcp: Tcp, state: State, context: Context): SequenceNumber =>
  plus(endOfData(tcp, state, context), hasClosed.includes(state.phase) ? 1 : 0);

/** The segment that begins at `seq`, with at most `most` bytes. */
function segmentAt(tcp: Tcp, state: State, seq: SequenceNumber, most: number, context: Context): Segment {
  const { receive, send, phase, connection } = state;
  const window = distance(receive.nxt, receive.edge);
  const segment = (type: Segment["type"], data: Segment["data"] = []) =>
    segmentOf({ type, seq, ack: type === "SYN" ? 0 : receive.nxt, data, window });
  if (seq === send.iss) return segment(phase === "SYN-SENT" ? "SYN" : "SYN ACK");
  const bytes = Math.min(most, tcp.mss, distance(seq, endOfData(tcp, state, context)));
  if (bytes <= 0) return segment("FIN ACK");
  const from = distance(send.iss, seq) - 1;
  return segment("ACK", [`${context.self}${connection}`, from, from + bytes]);
}

const lengthAt = ({ data: [, from = 0, to = 1] }: Segment) => to - from;

/**
 * A pure acknowledgment. Its sequence number does not count a window probe. Otherwise two ends that probe at the same time would
 * refuse each other's acknowledgments (appendix A.2).
 */
const acknowledgment = ({ send, receive }: State): Segment =>
  segmentOf({
    type: "ACK",
    seq: isBefore(send.edge, send.max) ? send.edge : send.max,
    ack: receive.nxt,
    data: [],
    window: distance(receive.nxt, receive.edge),
  });

/** Sends as much as both windows allow, in full segments except for the last (§3.8.6.2.1). */
export function transmit(tcp: Tcp, before: State, context: Context, acknowledges: boolean): TcpStep {
  const end = endOf(tcp, before, context);
  const segments: Segment[] = [];
  let state = before;
  for (;;) {
    const { nxt, una } = state.send;
    const room = tcp.rules.usableWindow(state) - distance(una, nxt);
    const left = distance(nxt, end);
    if (left <= 0 || room < Math.min(left, tcp.mss)) break;
    const segment = segmentAt(tcp, state, nxt, room, context);
    segments.push(segment);
    state = sent(state, plus(nxt, lengthAt(segment)), context);
  }
  if (segments.length === 0 && acknowledges) segments.push(acknowledgment(state));
  return [state, ...segments.map((segment) => send(context.peers[0]!, segment))];
}

/** Updates the sender's state. It measures one segment at a time, and never a retransmission. */
function sent(state: State, nxt: SequenceNumber, context: Context): State {
  const { send, trips } = state;
  const isNew = distance(send.max, nxt) > 0;
  return {
    ...state,
    send: { ...send, nxt: latest(send.nxt, nxt), max: latest(send.max, nxt) },
    trips: isNew && trips.timed === null ? { ...trips, timed: { end: nxt, atMs: context.clock } } : trips,
  };
}

/** Sends the oldest segment again or, into a closed window, one byte as a probe (§3.8.6.1). */
export function retransmit(tcp: Tcp, state: State, context: Context): TcpStep {
  const { una, edge } = state.send;
  const segment = segmentAt(tcp, state, una, Math.max(1, distance(una, edge)), context);
  const again = una === state.send.max ? state : { ...state, trips: tcp.rules.sentAgain(state.trips) };
  return [sent(again, plus(una, lengthAt(segment)), context), send(context.peers[0]!, segment)];
}

/** Whether bytes are unacknowledged or wait for a window. */
export const isWaiting = (tcp: Tcp, state: State, context: Context): boolean =>
  state.phase !== "CLOSED" && state.phase !== "LISTEN" && state.send.una !== endOf(tcp, state, context);

/** The timer runs while bytes are waiting. An acknowledgment of new bytes restarts it (RFC 6298, §5). */
export function timers(tcp: Tcp, before: State, after: State, context: Context) {
  const wasWaiting = isWaiting(tcp, before, context);
  if (!isWaiting(tcp, after, context)) return wasWaiting ? [cancelTimer("retransmit")] : [];
  const restarts = !wasWaiting || before.send.una !== after.send.una;
  return restarts ? [setTimer("retransmit", { afterMs: after.trips.rtoMs })] : [];
}
