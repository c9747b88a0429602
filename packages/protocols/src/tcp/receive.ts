/** Puts arriving bytes in order and delivers them to the user — RFC 9293, §3.10.7.4, "seventh, process the segment text". */
import { type Bytes, cut, hasFin, lengthOf, type Piece, type Segment, sizeOf } from "./segment.ts";
import { distance, isBefore, latest, plus, type SequenceNumber } from "./sequence.ts";
import type { Receiving, State, Tcp } from "./state.ts";

/**
 * "First, check sequence number": whether some of the segment lies in the window or, without data, its number does. A sender that
 * has filled the window uses its end as the number. The RFC's table refuses such acknowledgments, so two nodes could answer each
 * other forever; appendix A.2 asks for a remedy.
 */
export function isAcceptable({ nxt, edge }: Receiving, segment: Segment): boolean {
  const end = plus(segment.seq, lengthOf(segment));
  if (nxt === edge) return segment.seq === nxt; // the window is closed, but the acknowledgment still counts
  if (end === segment.seq) return !isBefore(segment.seq, nxt) && !isBefore(edge, segment.seq);
  return isBefore(nxt, end) && isBefore(segment.seq, edge);
}

/** Whether a piece begins at or before the next expected byte. */
export const isNext = ({ nxt }: Receiving, piece: Piece): boolean => !isBefore(nxt, piece.seq);

const endOf = ({ seq, data }: Piece): SequenceNumber => plus(seq, sizeOf(data));

/** Buffers the part of a segment that fits into the window, then delivers everything that is in order. */
export function receiveText(tcp: Tcp, state: State, segment: Segment): State {
  const { receive } = state;
  const [of, from = 0, to = 0] = segment.data;
  const fin = hasFin(segment) ? plus(segment.seq, sizeOf(segment.data)) : receive.fin;
  if (of === undefined) return fin === receive.fin ? state : { ...state, receive: { ...receive, fin } };
  const whole: Piece = { seq: segment.seq, data: [of, from, to] };
  const start = latest(whole.seq, receive.nxt);
  const end = isBefore(receive.edge, endOf(whole)) ? receive.edge : endOf(whole);
  const fits = isBefore(start, end) ? [cut(whole, start, end)] : [];
  const isKnown = ({ seq, data }: Piece) =>
    receive.buffer.some((piece) => piece.seq === seq && sizeOf(piece.data) >= sizeOf(data));
  const buffer = [...receive.buffer, ...fits.filter((piece) => !isKnown(piece))].sort(
    (a, b) => distance(b.seq, a.seq) || sizeOf(b.data) - sizeOf(a.data),
  );
  return deliver(tcp, state, { ...receive, buffer, fin });
}

function deliver(tcp: Tcp, before: State, buffered: Receiving): State {
  let receive = buffered;
  let { delivered } = before;
  for (const piece of receive.buffer) {
    if (!tcp.rules.isNext(receive, piece)) break;
    const start = latest(piece.seq, receive.nxt);
    if (!isBefore(start, endOf(piece))) continue;
    delivered = joined(delivered, cut(piece, start, endOf(piece)).data);
    receive = { ...receive, nxt: endOf(piece) };
  }
  const buffer = receive.buffer.filter((piece) => isBefore(receive.nxt, endOf(piece)));
  return { ...before, receive: { ...receive, buffer }, delivered };
}

/** Adds bytes to the delivered ones, and merges them with the last piece if they continue it. */
function joined(delivered: readonly Bytes[], next: Bytes): readonly Bytes[] {
  const last = delivered.at(-1);
  return last?.[0] === next[0] && last[2] === next[1]
    ? [...delivered.slice(0, -1), [last[0], last[1], next[2]]]
    : [...delivered, next];
}

export const deliveredBytes = ({ delivered }: State): number =>
  delivered.reduce((sum, bytes) => sum + sizeOf(bytes), 0);

/** Moves the offered window forward, in steps of at least a segment, to avoid silly windows (§3.8.6.2.2). */
export function offerWindow({ mss, bufferBytes }: Tcp, state: State): State {
  const { receive, read } = state;
  const edge = plus(receive.nxt, bufferBytes - (deliveredBytes(state) - read));
  const isWorthIt = distance(receive.edge, edge) >= Math.min(mss, Math.ceil(bufferBytes / 2));
  return isWorthIt ? { ...state, receive: { ...receive, edge } } : state;
}
