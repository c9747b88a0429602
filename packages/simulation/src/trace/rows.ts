import { Column } from "./column.ts";
import { Table } from "./table.ts";

/** The kinds of events. Columns store their index. */
export const happenings = ["crash", "start", "message", "timer", "restart", "sync", "pause"] as const;
export type Happening = (typeof happenings)[number];

/** The fates of envelopes. Columns store their index. */
export const fates = ["pending", "delivered", "lost", "corrupted", "omitted", "to-crashed"] as const;
export type FateName = (typeof fates)[number];

const numbersOf = <Name extends string>(names: readonly Name[]) =>
  Object.fromEntries(names.map((name, number) => [name, number])) as Record<Name, number>;
export const happeningNumbers = numbersOf(happenings);
const fateNumbers = numbersOf(fates);

/** The value for "none" in a column of numbers. */
export const none = -1;

/** Where each column starts in a row, in bytes, and where the row ends. */
const inEvent = { at: 0, record: 8, node: 12, kind: 14, end: 15 } as const;
const inEnvelope = {
  sentAt: 0,
  arrivesAt: 8,
  index: 16,
  sentBy: 20,
  deliveredBy: 24,
  from: 28,
  to: 30,
  copy: 32,
  fate: 33,
  end: 34,
} as const;
const inTimer = { setAt: 0, dueAt: 8, setBy: 16, firedBy: 20, index: 24, node: 28, end: 30 } as const;

export class EventRows extends Table<unknown> {
  readonly kind = new Column(this, Uint8Array, inEvent.kind);
  readonly node = new Column(this, Uint16Array, inEvent.node);
  readonly at = new Column(this, Float64Array, inEvent.at);
  /** The delivered envelope, the timer that fired, or the event whose write was synced. */
  readonly record = new Column(this, Int32Array, inEvent.record);

  constructor() {
    super(inEvent.end);
  }

  /** The node's state after the event. */
  get state(): unknown[] {
    return this.items;
  }

  /** `kind` is an index in `happenings`. */
  add(kind: number, node: number, at: number, record: number, state: unknown): void {
    const start = this.addRow(state);
    const { chunk } = this;
    chunk.setFloat64(start + inEvent.at, at, true);
    chunk.setInt32(start + inEvent.record, record, true);
    chunk.setUint16(start + inEvent.node, node, true);
    chunk.setUint8(start + inEvent.kind, kind);
  }
}

export class EnvelopeRows extends Table<unknown> {
  readonly from = new Column(this, Uint16Array, inEnvelope.from);
  readonly to = new Column(this, Uint16Array, inEnvelope.to);
  /** Its number on its link, from 0, and whether it is a second copy. */
  readonly index = new Column(this, Int32Array, inEnvelope.index);
  readonly copy = new Column(this, Uint8Array, inEnvelope.copy);
  readonly sentBy = new Column(this, Int32Array, inEnvelope.sentBy);
  readonly sentAt = new Column(this, Float64Array, inEnvelope.sentAt);
  /** Infinity if it was lost. */
  readonly arrivesAt = new Column(this, Float64Array, inEnvelope.arrivesAt);
  readonly deliveredBy = new Column(this, Int32Array, inEnvelope.deliveredBy);
  readonly fate = new Column(this, Uint8Array, inEnvelope.fate);

  constructor() {
    super(inEnvelope.end);
  }

  get message(): unknown[] {
    return this.items;
  }

  /** Returns the envelope's number. */
  add(
    from: number,
    to: number,
    index: number,
    copy: number,
    sentBy: number,
    sentAt: number,
    arrivesAt: number,
    message: unknown,
  ): number {
    const start = this.addRow(message);
    const { chunk } = this;
    chunk.setFloat64(start + inEnvelope.sentAt, sentAt, true);
    chunk.setFloat64(start + inEnvelope.arrivesAt, arrivesAt, true);
    chunk.setInt32(start + inEnvelope.index, index, true);
    chunk.setInt32(start + inEnvelope.sentBy, sentBy, true);
    chunk.setInt32(start + inEnvelope.deliveredBy, none, true);
    chunk.setUint16(start + inEnvelope.from, from, true);
    chunk.setUint16(start + inEnvelope.to, to, true);
    // A new row is all zeros, which means a pending first copy.
    if (copy !== 0) chunk.setUint8(start + inEnvelope.copy, copy);
    if (arrivesAt === Infinity) this.settle(this.length - 1, "lost");
    return this.length - 1;
  }

  /** Records the event that delivered an envelope. */
  markDelivered(envelope: number, event: number): void {
    const chunk = this.chunkOf(envelope);
    const start = this.startOf(envelope);
    chunk.setInt32(start + inEnvelope.deliveredBy, event, true);
    chunk.setUint8(start + inEnvelope.fate, fateNumbers.delivered);
  }

  /** Records why an envelope that arrived was not delivered. */
  settle(envelope: number, fate: FateName): void {
    this.chunkOf(envelope).setUint8(this.startOf(envelope) + inEnvelope.fate, fateNumbers[fate]);
  }
}

export class TimerRows extends Table<string> {
  readonly node = new Column(this, Uint16Array, inTimer.node);
  readonly setBy = new Column(this, Int32Array, inTimer.setBy);
  readonly setAt = new Column(this, Float64Array, inTimer.setAt);
  readonly dueAt = new Column(this, Float64Array, inTimer.dueAt);
  readonly firedBy = new Column(this, Int32Array, inTimer.firedBy);
  /** How often this timer of this node was set before. */
  readonly index = new Column(this, Int32Array, inTimer.index);

  constructor() {
    super(inTimer.end);
  }

  get name(): string[] {
    return this.items;
  }

  /** Returns the timer's number. */
  add(node: number, name: string, index: number, setBy: number, setAt: number, dueAt: number): number {
    const start = this.addRow(name);
    const { chunk } = this;
    chunk.setFloat64(start + inTimer.setAt, setAt, true);
    chunk.setFloat64(start + inTimer.dueAt, dueAt, true);
    chunk.setInt32(start + inTimer.setBy, setBy, true);
    chunk.setInt32(start + inTimer.firedBy, none, true);
    chunk.setInt32(start + inTimer.index, index, true);
    chunk.setUint16(start + inTimer.node, node, true);
    return this.length - 1;
  }

  /** Records the event in which a timer fired. */
  markFired(timer: number, event: number): void {
    this.chunkOf(timer).setInt32(this.startOf(timer) + inTimer.firedBy, event, true);
  }
}
