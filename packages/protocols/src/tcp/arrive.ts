/** Processing of an arriving segment — RFC 9293, §3.10.7, in the same order. */
import { effects, type MessageContext } from "@lightcone/simulation";
import { acknowledge } from "./acknowledge.ts";
import { end, proceed, timeWait, withInitialNumber } from "./connection.ts";
import { receiveText } from "./receive.ts";
import { hasAck, hasFin, hasRst, hasSyn, lengthOf, resetFor, type Segment } from "./segment.ts";
import { isBefore, latest, plus } from "./sequence.ts";
import { endOf } from "./send.ts";
import { type Phase, type State, type Tcp, type TcpStep, type Timer } from "./state.ts";

const { send } = effects<Segment, Timer>();

export function arrive(tcp: Tcp, state: State, segment: Segment, context: MessageContext): TcpStep {
  if (!tcp.rules.isIntact(segment)) return [state];
  switch (state.phase) {
    case "CLOSED":
      return refuse(state, segment, context);
    case "LISTEN":
      return listen(tcp, state, segment, context);
    case "SYN-SENT":
      return synSent(tcp, state, segment, context);
    default:
      return synchronized(tcp, state, segment, context);
  }
}

/** Answers with a reset, because there is no such connection here. The peer learns that its own one is half open (§3.5.1). */
const refuse = (state: State, segment: Segment, { from }: MessageContext): TcpStep =>
  hasRst(segment) ? [state] : [state, send(from, resetFor(segment))];

/** Takes the peer's initial sequence number from its SYN. */
const synchronizeTo = (tcp: Tcp, state: State, { seq }: Segment): State => ({
  ...state,
  receive: { ...state.receive, irs: seq, nxt: plus(seq, 1), edge: plus(seq, 1 + tcp.bufferBytes) },
});

function listen(tcp: Tcp, state: State, segment: Segment, context: MessageContext): TcpStep {
  if (hasRst(segment) || hasAck(segment)) return refuse(state, segment, context);
  const asked = synchronizeTo(tcp, withInitialNumber(tcp, state, context), segment);
  return proceed(tcp, state, { ...asked, phase: "SYN-RECEIVED" }, context);
}

function synSent(tcp: Tcp, state: State, segment: Segment, context: MessageContext): TcpStep {
  const isMine = hasAck(segment) && segment.ack === state.send.max;
  if (hasAck(segment) && !isMine) return refuse(state, segment, context);
  if (hasRst(segment)) return isMine ? end(tcp, state, "reset", context) : [state];
  if (!hasSyn(segment)) return [state];
  const asked = synchronizeTo(tcp, state, segment);
  if (!isMine) {
    // Simultaneous open: the SYN is sent again, now with an acknowledgment (§3.5, figure 7).
    const send = { ...asked.send, nxt: asked.send.iss };
    const trips = tcp.rules.sentAgain(asked.trips);
    return proceed(tcp, state, { ...asked, phase: "SYN-RECEIVED", send, trips }, context);
  }
  const [answered] = acknowledge(tcp, asked, segment, context);
  return proceed(tcp, state, { ...answered, phase: "ESTABLISHED" }, context, true);
}

function synchronized(tcp: Tcp, state: State, segment: Segment, context: MessageContext): TcpStep {
  const answer = () => proceed(tcp, state, state, context, true);
  if (hasRst(segment) && !tcp.rules.mayReset(state)) return [state];
  if (!tcp.rules.isAcceptable(state.receive, segment)) {
    // Two ends that refuse each other's acknowledgments must not answer them forever. Linux instead limits its answers to one per
    // half second.
    if (hasRst(segment) || lengthOf(segment) === 0) return [state];
    const [same, ...effects] = answer();
    return [same, ...effects, ...(state.phase === "TIME-WAIT" && hasFin(segment) ? [timeWait(tcp)] : [])];
  }
  if (hasRst(segment))
    return segment.seq === state.receive.nxt ? end(tcp, state, "reset", context) : answer();
  if (hasSyn(segment)) return answer(); // a SYN in the window comes from a node that has lost this connection (RFC 5961, §4)
  if (isBefore(state.send.max, segment.ack))
    return state.phase === "SYN-RECEIVED" ? refuse(state, segment, context) : answer();
  if (state.phase === "SYN-RECEIVED" && !isBefore(state.send.una, segment.ack))
    return refuse(state, segment, context);

  const [acknowledged, ...again] = acknowledge(tcp, state, segment, context);
  const established: State =
    state.phase === "SYN-RECEIVED" ? { ...acknowledged, phase: "ESTABLISHED" } : acknowledged;
  const heard = finAcknowledged(tcp, established, context);
  if (heard.phase === "CLOSED") return end(tcp, heard, "closed", context);
  const taken = afterPeersFin.includes(heard.phase) ? heard : finReceived(receiveText(tcp, heard, segment));
  const isText = hasFin(segment) || segment.data.length > 0;
  const [after, ...effects] = proceed(tcp, state, taken, context, isText);
  return [after, ...again, ...effects];
}

const afterAcknowledgment: Partial<Record<Phase, Phase>> = {
  "FIN-WAIT-1": "FIN-WAIT-2",
  CLOSING: "TIME-WAIT",
  "LAST-ACK": "CLOSED",
};

function finAcknowledged(tcp: Tcp, state: State, context: MessageContext): State {
  const isAcknowledged = state.send.una === endOf(tcp, state, context);
  const phase = isAcknowledged && afterAcknowledgment[state.phase];
  return phase ? { ...state, phase } : state;
}

/** Phases after the peer's FIN. Text that still arrives is old and ignored. */
const afterPeersFin: readonly Phase[] = ["CLOSE-WAIT", "CLOSING", "LAST-ACK", "TIME-WAIT"];

const afterFin: Partial<Record<Phase, Phase>> = {
  ESTABLISHED: "CLOSE-WAIT",
  "FIN-WAIT-1": "CLOSING",
  "FIN-WAIT-2": "TIME-WAIT",
};

/** Processes the peer's FIN once all bytes before it have arrived. */
function finReceived(state: State): State {
  const { receive, phase } = state;
  if (receive.fin === null || receive.fin !== receive.nxt) return state;
  const nxt = plus(receive.fin, 1);
  const edge = latest(receive.edge, nxt); // a FIN takes no buffer space
  return { ...state, receive: { ...receive, nxt, edge }, phase: afterFin[phase] ?? phase };
}
