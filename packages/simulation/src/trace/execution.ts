/**
 * An execution as plain data, which diagrams draw, recordings store and ports transfer. Equal states and messages are
 * stored only once: an event refers to its states by their index in `states`.
 */
import type { Appearance } from "../views/appearance.ts";

/** Plain data: any value that JSON can represent. */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [key: string]: Value };

/**
 * The kind of an event. A `start` runs `init`. A `restart` begins again with what the disk kept. At a `sync`, a write
 * has reached the disk, and the effects that waited for it are carried out. A `crash` and a `pause` run no handler.
 */
export type EventKind = "start" | "message" | "timer" | "crash" | "restart" | "sync" | "pause";

/** One atomic step of one node. */
export type ExecutionEvent = {
  readonly kind: EventKind;
  /** Virtual time in integer microseconds. */
  readonly at: number;
  /** The index of the node in `nodes`. */
  readonly node: number;
  /** For `message`: the index of the delivered envelope in `envelopes`. */
  readonly envelope?: number;
  /** For `timer`: the timer's name, and the event that set it. */
  readonly timer?: string;
  readonly setBy?: number;
  /** For `sync`: the event whose write was synced. */
  readonly wroteBy?: number;
  /** The node's state before and after the event (indices in `states`). Null before `start`. */
  readonly before: number | null;
  readonly after: number;
};

/**
 * What happened to a message. `pending`: still in transit when the run ended; `corrupted`: rejected by a checksum;
 * `omitted`: the receiver failed to receive it.
 */
export type Fate = "delivered" | "lost" | "to-crashed" | "pending" | "corrupted" | "omitted";

/** One message of an execution, on its way from its sender to its receiver. */
export type ExecutionEnvelope = {
  /** Indices of the nodes in `nodes`. */
  readonly from: number;
  readonly to: number;
  /** The index of the message in `messages`. */
  readonly message: number;
  /** The event that sent it, and the time (microseconds). */
  readonly sentBy: number;
  readonly sentAt: number;
  /** Its number on its link, from 1, as in a fault on this message. A second copy has the same number and `isCopy`. */
  readonly nth: number;
  readonly isCopy: boolean;
  /** When it arrives or would have arrived (microseconds); null if it was lost. */
  readonly arrivesAt: number | null;
  /** The event that delivered it. */
  readonly deliveredBy: number | null;
  readonly fate: Fate;
};

/** A timer. `dueAt` is the time at which it fires, or would have fired if it had not been replaced or canceled. */
export type ExecutionTimer = {
  readonly node: number;
  readonly name: string;
  readonly setBy: number;
  readonly setAt: number;
  readonly dueAt: number;
  /** The event in which it fired; null if it was replaced, canceled, cleared by a crash, or is still pending. */
  readonly firedBy: number | null;
  /** When a handler canceled it, if one did. */
  readonly canceledAt?: number;
};

/**
 * A partition. It blocked messages from the first group to the second and, with `both`, also the other way. Times in
 * microseconds.
 */
export type ExecutionCut = {
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly both: boolean;
  readonly since: number;
  /** Null if it lasted to the end. */
  readonly until: number | null;
};

/** A fault that was requested and that struck. */
export type ExecutionFault = {
  /** The fault as a clause: "B crashes", "Ack from A to B is lost". */
  readonly words: string;
  /** When it struck (microseconds). A fault on a message strikes when the message is sent. */
  readonly at: number;
  /** The event at which to show it: its own (a crash), the one that sent the message, or else the last event before it. */
  readonly event: number;
  /** The affected message (index in `envelopes`); null for faults on nodes and networks. */
  readonly envelope: number | null;
  /** Present if the message was lost with the next crash of its sender. */
  readonly withCrash?: true;
};

/** A violated property, with the first event that violated it. */
export type ExecutionViolation = {
  /** The property's name: a sentence. */
  readonly property: string;
  /** The event after which it did not hold. */
  readonly event: number;
};

/** A caption of a guided run. */
export type ExecutionCaption = {
  readonly text: string;
  /** Null if the caption found no event. */
  readonly event: number | null;
  /** The last error that its functions threw, if it found no event. */
  readonly error?: string;
};

/** A run as plain data, which can be drawn, saved and sent. */
export type Execution = {
  readonly protocol: string;
  readonly seed: number;
  /** The timing model in words, such as "synchronous, delta 50 ms". */
  readonly model: string;
  /** The global stabilization time in microseconds, if the model has one. */
  readonly gst: number | null;
  /** The nodes, followed by the clients. */
  readonly nodes: readonly string[];
  /** The number of clients at the end of `nodes`. */
  readonly clients: number;
  readonly states: readonly Value[];
  readonly messages: readonly Value[];
  readonly events: readonly ExecutionEvent[];
  readonly envelopes: readonly ExecutionEnvelope[];
  readonly timers: readonly ExecutionTimer[];
  readonly cuts: readonly ExecutionCut[];
  readonly violations: readonly ExecutionViolation[];
  /** The assumptions of the protocol that the run does not guarantee; present only beside a violation. */
  readonly missingAssumptions?: readonly string[];
  /** In the order of their times; missing if none struck. The model's own random losses and delays are not included. */
  readonly faults?: readonly ExecutionFault[];
  readonly captions?: readonly ExecutionCaption[];
  /** Virtual time at which the run ended (microseconds). */
  readonly endedAt: number;
  /** Only in an excerpt that leaves out the beginning of its run: add this to an event's index to get its number in the run. */
  readonly skipped?: number;
  /** In such an excerpt, the number of first events that did not happen but stand for the past of one node each. */
  readonly carried?: number;
  /** The number of events in the run. It is larger than `events.length` if the execution was truncated. */
  readonly total: number;
  /** The same in Node and in every browser for the same protocol, options and seed. 16 hexadecimal digits. */
  readonly fingerprint: string;
  /** How states and messages look, if the protocol describes it. It is not part of the fingerprint. */
  readonly appearance?: Appearance;
};
