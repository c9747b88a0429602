/** How a sender handles an acknowledgment — RFC 9293, §3.10.7.4, "fifth, check the ACK field"; RFC 5681, §3.2; RFC 6582, §3.2. */
import type { Context } from "@lightcone/simulation";
import { deflated, enterRecovery, inflated, leaveRecovery, widened } from "./congestion.ts";
import { opened, type RoundTrips } from "./retransmission-timer.ts";
import { lengthOf, type Segment } from "./segment.ts";
import { distance, isBefore, latest, plus, type SequenceNumber } from "./sequence.ts";
import { retransmit } from "./send.ts";
import type { State, Tcp, TcpStep } from "./state.ts";

/**
 * A window never shrinks (§3.8.6 recommends this, and our receivers comply), so the highest end announced so far is the current
 * one. The RFC's SND.WL1 and SND.WL2, which find the latest announcement, are not needed.
 */
export function acknowledge(tcp: Tcp, state: State, segment: Segment, context: Context): TcpStep {
  const { congestion } = state;
  const told = updateWindow(tcp, state, segment);
  const { una, max, edge } = told.send;
  if (isBefore(una, segment.ack)) return advance(tcp, told, segment.ack, context);
  const isDuplicate =
    segment.ack === una && una !== max && lengthOf(segment) === 0 && edge === state.send.edge && edge !== una;
  if (!isDuplicate) return [told];

  const duplicates = congestion.duplicates + 1;
  const counted = { ...congestion, duplicates };
  if (congestion.isRecovering) return [{ ...told, congestion: inflated(counted, tcp.mss) }];
  if (duplicates !== 3 || !isBefore(congestion.recover, segment.ack))
    return [{ ...told, congestion: counted }];
  const loss = { flight: distance(una, max), mss: tcp.mss, max };
  return retransmit(tcp, { ...told, congestion: enterRecovery(counted, loss) }, context);
}

/** Updates the end of the peer's window. Bytes sent into a closed window were refused, so they are sent again once it opens. */
function updateWindow(tcp: Tcp, state: State, { ack, window }: Segment): State {
  const { send, trips } = state;
  const edge = latest(send.edge, plus(ack, window));
  // A peer that reports a closed window is alive, so the connection must not time out (§3.8.6.1).
  if (edge === ack) return { ...state, send: { ...send, edge }, trips: { ...trips, attempts: 0 } };
  const opens = send.edge === send.una && send.una !== send.max;
  if (opens) return { ...state, send: { ...send, edge, nxt: send.una }, trips: tcp.rules.sentAgain(trips) };
  return edge === send.edge ? state : { ...state, send: { ...send, edge } };
}

/** Handles an acknowledgment of new bytes. */
function advance(tcp: Tcp, state: State, ack: SequenceNumber, context: Context): TcpStep {
  const { send, congestion, trips } = state;
  const { mss } = tcp;
  const bytes = distance(send.una, ack);
  const isSyn = send.una === send.iss;
  const known = measure(tcp, trips, ack, context);
  const after: State = {
    ...state,
    send: { ...send, una: ack, nxt: latest(send.nxt, ack) },
    trips: { ...(isSyn ? opened(known) : known), attempts: 0 },
  };
  if (isSyn) return [after]; // a SYN does not widen the congestion window
  if (!congestion.isRecovering) return [{ ...after, congestion: widened(congestion, bytes, mss) }];
  if (isBefore(ack, congestion.recover))
    return retransmit(tcp, { ...after, congestion: deflated(congestion, bytes, mss) }, context);
  return [{ ...after, congestion: leaveRecovery(congestion, distance(ack, send.max), mss) }];
}

const measure = ({ rules }: Tcp, trips: RoundTrips, ack: SequenceNumber, context: Context): RoundTrips =>
  trips.timed === null || isBefore(ack, trips.timed.end)
    ? trips
    : { ...trips, ...rules.measured(trips, context.clock - trips.timed.atMs), timed: null };
