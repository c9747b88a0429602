/** Segments (RFC 9293, §3.1). A segment's type lists its control bits. */
import { distance, plus, type SequenceNumber } from "./sequence.ts";

/**
 * Bytes have numbers instead of contents: `["A1", 0, 1000]` are the first thousand bytes that A sends on its first connection.
 * TCP cannot distinguish them from those of the second connection, but the properties can.
 */
export type Bytes = readonly [of: string, from: number, to: number];

export type Segment = {
  readonly type: "SYN" | "SYN ACK" | "ACK" | "FIN ACK" | "RST" | "RST ACK";
  readonly seq: SequenceNumber; //          of the first byte, or of the SYN or FIN
  readonly ack: SequenceNumber; //          the next number expected from the peer; 0 without ACK
  readonly data: Bytes | readonly [];
  readonly window: number; //               how many bytes from `ack` on fit into the buffer
  readonly checksum: number;
};

export const hasSyn = ({ type }: Segment): boolean => type === "SYN" || type === "SYN ACK";
export const hasAck = ({ type }: Segment): boolean => type !== "SYN" && type !== "RST";
export const hasFin = ({ type }: Segment): boolean => type === "FIN ACK";
export const hasRst = ({ type }: Segment): boolean => type === "RST" || type === "RST ACK";

export const sizeOf = (data: Segment["data"]): number => (data[2] ?? 0) - (data[1] ?? 0);

/** SYN and FIN count as one byte each, so that they can be acknowledged (§3.4). */
export const lengthOf = (segment: Segment): number =>
  sizeOf(segment.data) + (hasSyn(segment) || hasFin(segment) ? 1 : 0);

const wordsOf = (number: number): number => ((number >>> 16) & 0xffff) + (number & 0xffff);

function lettersOf(text: string): number {
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum += text.charCodeAt(i);
  return sum;
}

/** The complement of the ones' complement sum of all 16-bit words. */
export function checksumOf({ type, seq, ack, data, window }: Omit<Segment, "checksum">): number {
  const [of = "", from = 0, to = 0] = data;
  const numbers = wordsOf(seq) + wordsOf(ack) + wordsOf(from) + wordsOf(to) + wordsOf(window);
  return 0xffff - ((numbers + lettersOf(type) + lettersOf(of)) % 0xffff);
}

export const isIntact = (segment: Segment): boolean => segment.checksum === checksumOf(segment);

export function segmentOf(fields: Omit<Segment, "checksum">): Segment {
  const { type, seq, ack, data, window } = fields;
  return { type, seq, ack, data, window, checksum: checksumOf(fields) };
}

/** The answer to a segment that belongs to no connection (§3.10.7.1). */
export const resetFor = (segment: Segment): Segment =>
  hasAck(segment)
    ? segmentOf({ type: "RST", seq: segment.ack, ack: 0, data: [], window: 0 })
    : segmentOf({
        type: "RST ACK",
        seq: 0,
        ack: plus(segment.seq, lengthOf(segment)),
        data: [],
        window: 0,
      });

/** The bytes of a piece from one sequence number to before another. */
export function cut({ seq, data: [of, from] }: Piece, start: SequenceNumber, end: SequenceNumber): Piece {
  return { seq: start, data: [of, from + distance(seq, start), from + distance(seq, end)] };
}

/** Bytes and the sequence number of the first. */
export type Piece = { readonly seq: SequenceNumber; readonly data: Bytes };
