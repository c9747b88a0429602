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

export class EventRows {
  /** The time, the record, the kind above the node's 16 bits, and the state. */
  private readonly table = new Table<unknown>();
  /** By event: when its step ended, or 0 if it took no time. The list ends with the last step that took time. */
  private readonly ends: number[] = [];
  readonly kind = new Column(this.table, Uint8Array, (row) => this.table.tag(row) >> 16);
  readonly node = new Column(this.table, Uint16Array, (row) => this.nodeOf(row));
  readonly at = new Column(this.table, Float64Array, (row) => this.table.time(row));
  /** The delivered envelope, the timer that fired, or the event whose write was synced. */
  readonly record = new Column(this.table, Int32Array, (row) => this.table.link(row));

  get length(): number {
    return this.table.length;
  }

  /** The node's state after the event. */
  get state(): unknown[] {
    return this.table.items;
  }

  /** `kind` is an index in `happenings`. */
  add(kind: number, node: number, at: number, record: number, state: unknown): void {
    this.table.add(at, record, (kind << 16) | node, state);
  }

  /** Records that the effects of the newest event took place later than the event. */
  markEnd(at: number): void {
    while (this.ends.length < this.length - 1) this.ends.push(0);
    this.ends.push(at);
  }

  nodeOf(event: number): number {
    return this.table.tag(event) & 0xffff;
  }

  /** The time at which the effects of an event took place. */
  endOf(event: number): number {
    return (event < this.ends.length && this.ends[event]) || this.table.time(event);
  }

  /** For each of `count` envelopes or timers, the event of this kind that it caused, or `none`. */
  causedBy(count: number, happening: Happening): Int32Array {
    const { table } = this;
    const kind = happeningNumbers[happening];
    const events = new Int32Array(count).fill(none);
    for (let event = 0; event < table.length; event++)
      if (table.tag(event) >> 16 === kind) events[table.link(event)] = event;
    return events;
  }
}

/**
 * The envelopes of a run. A row stores only what does not follow from the events and the earlier envelopes. Two columns
 * need a pass over these, which is made when they are first read, after the run.
 */
export class EnvelopeRows {
  /** The arrival, the sending event, the fate and the copy above the receiver's 16 bits, and the message. */
  private readonly table = new Table<unknown>();
  private readonly events: EventRows;
  private readonly nodes: number;
  private indexes: Int32Array | null = null;
  private deliveries: Int32Array | null = null;
  readonly from = new Column(this.table, Uint16Array, (row) => this.events.nodeOf(this.table.link(row)));
  readonly to = new Column(this.table, Uint16Array, (row) => this.table.tag(row) & 0xffff);
  /** Its number on its link, from 0, and whether it is a second copy. */
  readonly index = new Column(this.table, Int32Array, (row) => (this.indexes ??= this.count())[row]!);
  readonly copy = new Column(this.table, Uint8Array, (row) => (this.table.tag(row) >> 16) & 1);
  readonly sentBy = new Column(this.table, Int32Array, (row) => this.table.link(row));
  readonly sentAt = new Column(this.table, Float64Array, (row) => this.events.endOf(this.table.link(row)));
  /** Infinity if it was lost. */
  readonly arrivesAt = new Column(this.table, Float64Array, (row) => this.table.time(row));
  readonly deliveredBy = new Column(this.table, Int32Array, (row) => this.deliveryOf(row));
  readonly fate = new Column(this.table, Uint8Array, (row) => this.fateOf(row));

  constructor(events: EventRows, nodes: number) {
    this.events = events;
    this.nodes = nodes;
  }

  get length(): number {
    return this.table.length;
  }

  get message(): unknown[] {
    return this.table.items;
  }

  /** Returns the envelope's number. A second copy must directly follow the first one. */
  add(to: number, copy: number, sentBy: number, arrivesAt: number, message: unknown): number {
    return this.table.add(arrivesAt, sentBy, (copy << 16) | to, message);
  }

  /** Records why an envelope that arrived was not delivered. */
  settle(envelope: number, fate: FateName): void {
    this.table.setTag(envelope, (fateNumbers[fate] << 17) | (this.table.tag(envelope) & 0x1ffff));
  }

  private deliveryOf(envelope: number): number {
    return (this.deliveries ??= this.events.causedBy(this.length, "message"))[envelope]!;
  }

  private fateOf(envelope: number): number {
    if (this.deliveryOf(envelope) !== none) return fateNumbers.delivered;
    return this.table.time(envelope) === Infinity ? fateNumbers.lost : this.table.tag(envelope) >> 17;
  }

  /** Numbers the envelopes of each link. */
  private count(): Int32Array {
    const { table, events, nodes } = this;
    const sent = new Int32Array(nodes * nodes);
    const indexes = new Int32Array(table.length);
    for (let row = 0; row < indexes.length; row++) {
      const tag = table.tag(row);
      const link = events.nodeOf(table.link(row)) * nodes + (tag & 0xffff);
      indexes[row] = (tag >> 16) & 1 ? indexes[row - 1]! : sent[link]!++;
    }
    return indexes;
  }
}

/** The timers of a run. As with envelopes, the other columns follow from the events. */
export class TimerRows {
  /** The due time, the setting event, the index, and the name. */
  private readonly table = new Table<string>();
  private readonly events: EventRows;
  private firings: Int32Array | null = null;
  readonly node = new Column(this.table, Uint16Array, (row) => this.events.nodeOf(this.table.link(row)));
  readonly setBy = new Column(this.table, Int32Array, (row) => this.table.link(row));
  readonly setAt = new Column(this.table, Float64Array, (row) => this.events.endOf(this.table.link(row)));
  readonly dueAt = new Column(this.table, Float64Array, (row) => this.table.time(row));
  readonly firedBy = new Column(
    this.table,
    Int32Array,
    (row) => (this.firings ??= this.events.causedBy(this.length, "timer"))[row]!,
  );
  /** How often this timer of this node was set before. */
  readonly index = new Column(this.table, Int32Array, (row) => this.table.tag(row));

  constructor(events: EventRows) {
    this.events = events;
  }

  get length(): number {
    return this.table.length;
  }

  get name(): string[] {
    return this.table.items;
  }

  /** Returns the timer's number. */
  add(name: string, index: number, setBy: number, dueAt: number): number {
    return this.table.add(dueAt, setBy, index, name);
  }
}
