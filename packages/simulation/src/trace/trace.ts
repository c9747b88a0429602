import type { CutRecord } from "../engine/cuts.ts";
import type { CutShort, WorldFault } from "../faults/fault.ts";
import { EnvelopeRows, EventRows, type Happening, happenings, none, TimerRows } from "./rows.ts";
import type { RunWarning } from "../views/appearance.ts";

export { fates, type Happening, happeningNumbers, happenings, none } from "./rows.ts";

/** The number of events between two checkpoints of `latestAt`. A checkpoint takes four bytes per node. */
const stride = 256;

/** The response of a service to the request `id` of a client. @internal */
type ErrorResponse = {
  readonly event: number;
  readonly id: string;
  readonly status: number;
  readonly body: string;
};

/**
 * A fault, with the time at which it struck and the number of events before it. `node` is `none` if it affected no
 * single node.
 */
export type Strike = {
  readonly fault: WorldFault | CutShort;
  readonly node: number;
  readonly at: number;
  readonly events: number;
};

export type HandlerError = {
  readonly node: string;
  readonly message: string;
  /** The place that ran last before the error, such as "line 7 of front", and whether that `await` has thrown it. */
  readonly site: string | null;
  readonly isAwaited: boolean;
  readonly error: unknown;
};

/** For each route of each node: its first error if it has thrown for every request before the first fault, and otherwise null. */
export type RouteErrors = Map<string, HandlerError | null>;

/**
 * Everything that happened in a run, in columns: one row per event, envelope and timer. A row takes 24 bytes, and
 * objects are created only when needed (`executionOf`). States and messages are stored as the handlers returned them.
 */
export class Trace {
  readonly events = new EventRows();
  readonly envelopes: EnvelopeRows;
  readonly timers = new TimerRows(this.events);
  /** The partitions of the run. */
  cuts: readonly CutRecord[] = [];
  /** The faults on nodes and the network, in order. */
  readonly strikes: Strike[] = [];
  /** When handlers canceled timers, by row. */
  readonly canceledAt = new Map<number, number>();
  /** What the events of services have finished, such as "saved “orders”", by event. */
  readonly deeds = new Map<number, Set<string>>();
  /** The first errors that the handlers of services have thrown, and that have become the status 500. */
  readonly handlerErrors: HandlerError[] = [];
  /** @internal */
  readonly routeErrors: RouteErrors = new Map();
  /** The first warnings about the code of services. @internal */
  readonly warnings: RunWarning[] = [];
  /** By event, the last call of a service that was not sent, because its signal was already aborted. @internal */
  readonly abortedCalls = new Map<number, { readonly to: string; readonly site: string | null }>();
  /** The responses to clients with a status of 400 or more. A client's reply has no status, and most 5xx get none. @internal */
  readonly errorResponses: ErrorResponse[] = [];
  /** The calls of loaded modules that have not ended, each with the event that made it. @internal */
  readonly openCalls = new Set<OpenCall & { readonly event: number }>();
  /** The calls that an exercise's answer has made, each with its event and its line. @internal */
  readonly answerCalls: { readonly event: number; readonly line: number; readonly request: string }[] = [];
  /** The events in which a table of routes refuses a request that fits none of them. @internal */
  readonly missingRoutes = new Set<number>();
  /** How many random numbers the code of the nodes has drawn. `choiceSeed` changes them all, and can load some. @internal */
  readonly draws = { plain: 0, loadable: 0 };
  private readonly nodes: number;
  /** Each node's latest event before every `stride`th event. Computed when first needed. */
  private checkpoints: Int32Array[] | null = null;

  constructor(nodes: number) {
    this.nodes = nodes;
    this.envelopes = new EnvelopeRows(this.events, nodes);
  }

  get length(): number {
    return this.events.length;
  }

  happening(event: number): Happening {
    return happenings[this.events.kind.at(event)]!;
  }

  /** Each node's latest event up to and including `event`; `none` if it had none. Reads at most `stride` events. */
  latestAt(event: number): Int32Array {
    this.checkpoints ??= this.makeCheckpoints();
    const checkpoint = Math.floor(event / stride);
    const latest = this.checkpoints[checkpoint]!.slice();
    for (let i = checkpoint * stride; i <= event; i++) latest[this.events.node.at(i)] = i;
    return latest;
  }

  private makeCheckpoints(): Int32Array[] {
    const latest = new Int32Array(this.nodes).fill(none);
    const checkpoints: Int32Array[] = [];
    for (let i = 0; i < this.length; i++) {
      if (i % stride === 0) checkpoints.push(latest.slice());
      latest[this.events.node.at(i)] = i;
    }
    return checkpoints;
  }
}

/** A call such as "POST /pay", its receiver, and the line that made it. @internal */
export type OpenCall = { readonly request: string; readonly to: string; readonly site: string | null };
