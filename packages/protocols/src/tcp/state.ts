/** A TCP's state, its options, and its rules. */
import type { Context, NodeId, Step } from "@lightcone/simulation";
import type { Congestion } from "./congestion.ts";
import type { Estimate, RoundTrips } from "./retransmission-timer.ts";
import type { Bytes, Piece, Segment } from "./segment.ts";
import type { SequenceNumber } from "./sequence.ts";

/** The connection states of RFC 9293, §3.3.2. */
export type Phase =
  | "CLOSED"
  | "LISTEN"
  | "SYN-SENT"
  | "SYN-RECEIVED"
  | "ESTABLISHED"
  | "FIN-WAIT-1"
  | "FIN-WAIT-2"
  | "CLOSE-WAIT"
  | "CLOSING"
  | "LAST-ACK"
  | "TIME-WAIT";

export type Sending = {
  readonly iss: SequenceNumber; //      initial send sequence number, which is that of the SYN
  readonly una: SequenceNumber; //      the oldest unacknowledged number
  readonly nxt: SequenceNumber; //      the next number to send; back to `una` after a timeout
  readonly max: SequenceNumber; //      the first number that was never sent
  readonly edge: SequenceNumber; //     the end of the peer's window
};

export type Receiving = {
  readonly irs: SequenceNumber; //              initial receive sequence number, which is that of the peer's SYN
  readonly nxt: SequenceNumber; //              the next number expected
  readonly edge: SequenceNumber; //             the end of the window offered to the peer
  readonly buffer: readonly Piece[]; //         bytes that arrived too early
  readonly fin: SequenceNumber | null; //       the number of the peer's FIN, once it has arrived
};

export type State = {
  readonly phase: Phase;
  readonly connection: number; //               the number of this node's connection, used only to name its bytes
  readonly send: Sending;
  readonly receive: Receiving;
  readonly trips: RoundTrips;
  readonly congestion: Congestion;
  readonly delivered: readonly Bytes[]; //      the bytes available to the user, in order; a single piece if all is well
  readonly read: number; //                     how many of these the user has read
  readonly ended: "closed" | "reset" | "timed out" | null; // how the previous connection ended for the user
  readonly unanswered?: number; //              keep-alive probes since the last segment; absent without keep-alive
};

/**
 * `retransmit`: the retransmission timeout. `wait`: the end of TIME-WAIT, or of the quiet time after a crash. `read`: the user
 * reads. `keep-alive`: the next probe is due.
 */
export type Timer = "retransmit" | "wait" | "read" | "keep-alive";
export type TcpStep = Step<State, Segment, Timer>;

export type KeepAlive = {
  /** The silence before the first probe. */
  readonly idleMs: number;
  /** How long to wait for the answer to a probe. */
  readonly intervalMs: number;
  /** The connection times out after this many probes in a row without an answer. */
  readonly probes: number;
};

export type User = {
  readonly opens: "actively" | "passively";
  /** The number of connections, one after another. */
  readonly connections: number;
  /** The number of bytes written on each connection. */
  readonly bytes: number;
  /** `first`: closes after writing all bytes; `last`: waits until the peer has closed, too. */
  readonly closes: "first" | "last" | "never";
  /** Reads this many bytes at a time; null: reads everything at once. */
  readonly reads: { readonly bytes: number; readonly everyMs: number } | null;
  /** Probes an idle connection; null or absent: never. */
  readonly keepAlive?: KeepAlive | null;
};

export type Options = {
  readonly users: Readonly<Record<NodeId, Partial<User>>>;
  /** Maximum segment size, in bytes. */
  readonly mss: number;
  /** The size of the receive buffer. */
  readonly bufferBytes: number;
  /** The maximum segment lifetime: no segment stays in the network for longer. */
  readonly mslMs: number;
};

/** The rules that mutants and lessons change. */
export type Rules = {
  initialSequenceNumber(context: Context, connection: number): SequenceNumber;
  isIntact(segment: Segment): boolean;
  /** The timeout after a new measurement, and after it has expired. */
  measured(estimate: Estimate, rttMs: number): Estimate;
  backedOff(estimate: Estimate): Estimate;
  /** The state of the measurement after a retransmission. */
  sentAgain(trips: RoundTrips): RoundTrips;
  /** How many bytes may be in flight. */
  usableWindow(state: State): number;
  /** The length of TIME-WAIT, in maximum segment lifetimes. */
  readonly timeWait: number;
  /** Whether a reset ends the connection. */
  mayReset(state: State): boolean;
  /** Whether a segment lies in the receive window. */
  isAcceptable(receive: Receiving, segment: Segment): boolean;
  /** Whether a buffered piece can be delivered now. */
  isNext(receive: Receiving, piece: Piece): boolean;
};

export type Tcp = Options & { readonly rules: Rules };

export function userOf({ users }: Options, node: NodeId, cluster: readonly NodeId[]): User {
  const isFirst = node === cluster[0];
  const {
    opens = isFirst ? "actively" : "passively",
    connections = 1,
    bytes = isFirst ? 3_000 : 0,
    closes = isFirst ? "first" : "last",
    reads = null,
    keepAlive = null,
  } = users[node] ?? {};
  return { opens, connections, bytes, closes, reads, keepAlive };
}
