import type { RunException } from "../engine/exception.ts";
import type { Forgery } from "../engine/world.ts";
import type { ReadOptions } from "../engine/options.ts";
import type { Verdicts, Violation } from "../engine/properties.ts";
import type { StruckFault } from "../faults/fault.ts";
import { missingAssumptions } from "../protocol/assumptions.ts";
import type { NodeView } from "../protocol/property-types.ts";
import type { AnyProtocol, NodeId, Tagged } from "../protocol/protocol.ts";
import type { ServiceCoverage } from "../sweep/facts-and-errors.ts";
import type { ExecutionCaption } from "../trace/execution.ts";
import { fingerprint } from "../trace/fingerprint.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { none, type Trace } from "../trace/trace.ts";
import { type Sight, viewOf } from "../trace/view.ts";
import { markIdentity } from "../values/identity.ts";
import { Mistake } from "../values/mistake.ts";
import { flag } from "../values/shape.ts";
import type { Fields } from "../views/caption-event.ts";
import { checkCases } from "../views/cases.ts";
import { type PictureOptions, readPictureOptions } from "../views/picture-options.ts";
import { checkScenarios } from "../views/scenarios.ts";
import type { SceneViewContext, StateView } from "../views/state-view.ts";

/** The totals of a run. Times are integer microseconds of virtual time. */
export type Metrics = {
  readonly events: number;
  readonly sent: number;
  readonly delivered: number;
  readonly lost: number;
  readonly endedAt: number;
};

/** Why a run ended: nothing was left to happen, it reached `until.timeMs` or `until.events`, or a handler threw. */
export type EndedBy = "quiescence" | "time" | "events" | "exception";

/** The engine's results at the end of a run. */
export type Outcome = Verdicts & {
  readonly options: ReadOptions;
  readonly downAtEnd?: readonly NodeId[];
  readonly exception?: RunException | null;
  readonly printCount?: number;
  readonly endedBy?: EndedBy;
  readonly undecided?: readonly string[];
  readonly struckFaults?: readonly StruckFault[];
  readonly services?: ServiceCoverage | null;
  readonly trace: Trace | null;
  readonly history: readonly HistoryEvent[];
  readonly forgeries: readonly Forgery[];
  readonly metrics: Metrics;
};

/** The state of every node just after an event. */
export type WorldView<State> = { readonly timeMs: number; readonly nodes: readonly NodeView<State | null>[] };

/** A finished run and its results. */
export class Run<State = unknown, Message = Tagged> {
  readonly protocol: AnyProtocol;
  readonly options: ReadOptions;
  readonly violations: readonly Violation[];
  /** The `sometimes` properties that never held, so the run has not tested them. */
  readonly unreached: readonly string[];
  /** The operations of the clients and their results. */
  readonly history: readonly HistoryEvent[];
  /** Messages of Byzantine nodes that were refused because of a forged signature. */
  readonly forgeries: readonly Forgery[];
  readonly metrics: Metrics;
  readonly #downAtEnd: Outcome["downAtEnd"];
  readonly #trace: Trace | null;
  readonly #exception: RunException | null;
  readonly #printCount: number;
  readonly #endedBy: EndedBy;
  readonly #undecided: readonly string[];
  readonly #struckFaults: readonly StruckFault[];
  readonly #services: ServiceCoverage | null;
  #captions: readonly ExecutionCaption[] = [];
  #fingerprint: string | null = null;

  constructor(
    protocol: AnyProtocol,
    {
      options,
      violations,
      unreached,
      history,
      forgeries,
      metrics,
      trace,
      downAtEnd,
      exception,
      printCount,
      endedBy = "time",
      undecided = [],
      struckFaults = [],
      services = null,
    }: Outcome,
  ) {
    this.protocol = protocol;
    this.options = options;
    this.violations = violations;
    this.unreached = unreached;
    this.history = history;
    this.forgeries = forgeries;
    this.metrics = metrics;
    this.#downAtEnd = downAtEnd;
    this.#trace = trace;
    this.#exception = exception ?? null;
    this.#printCount = printCount ?? 0;
    this.#endedBy = endedBy;
    this.#undecided = undecided;
    this.#struckFaults = struckFaults;
    this.#services = services;
    markIdentity(this);
  }

  /** Why the run ended: "quiescence" if nothing was left to happen, or else "time", "events" or "exception". */
  get endedBy(): EndedBy {
    return this.#endedBy;
  }

  /** The `eventually` properties that had neither held nor missed their deadline when the run ended. */
  get undecided(): readonly string[] {
    return this.#undecided;
  }

  /** The faults that struck, in order. A fault is missing if it picked no node, or if its moment never came. */
  get struckFaults(): readonly StruckFault[] {
    return this.#struckFaults;
  }

  /** For async services: their errors, their error statuses, and the facts that properties read. Null if there are none. */
  get services(): ServiceCoverage | null {
    return this.#services;
  }

  /** The exception that ended the run, or null. Such a run comes from `runOf` or from `onException: "stop"`. */
  get exception(): RunException | null {
    return this.#exception;
  }

  /** The number of lines that the run printed in a cell or during a check. */
  get printCount(): number {
    return this.#printCount;
  }

  /** The captions that `guided` has attached. */
  get captions(): readonly ExecutionCaption[] {
    return this.#captions;
  }

  /** A copy with captions on given events. `guided` finds the events by conditions. */
  withCaptions(captions: readonly ExecutionCaption[]): Run<State, Message> {
    return this.#copy(this.protocol, captions);
  }

  /** The same run for another scene: with another `view`, other labels, a narrator, moves, a goal or checks. `Operation` is the type of `call.operation`. */
  drawn<Operation extends Fields = Fields>({
    view,
    game = true,
    ...picture
  }: PictureOptions<State, Message, NoInfer<Operation>> & {
    view?(state: State, context: SceneViewContext<State>): StateView;
    /** False drops the moves, the goal, the checks, the cases and the scenarios that the run has, so that it becomes a plain figure. */
    game?: boolean;
  } = {}): Run<State, Message> {
    const { protocol } = this;
    const { moves: _moves, goal: _goal, checks: _checks, ...judged } = protocol.picture ?? {};
    const { cases: _cases, scenarios: _scenarios, ...figure } = judged;
    const merged = {
      ...(flag(game, "drawn(options).game") ? protocol.picture : figure),
      ...readPictureOptions(picture, "drawn(options)"),
    };
    checkCases(merged);
    if (picture.scenarios) checkScenarios(merged, this);
    return this.#copy({ ...protocol, ...(view && { view }), picture: merged }, this.#captions);
  }

  #copy(protocol: AnyProtocol, captions: readonly ExecutionCaption[]): Run<State, Message> {
    const downAtEnd = this.#downAtEnd && { downAtEnd: this.#downAtEnd };
    const { exception, printCount, endedBy, undecided, struckFaults, services } = this;
    const hidden = { trace: this.#trace, exception, printCount, endedBy, undecided, struckFaults, services };
    const copy = new Run<State, Message>(protocol, { ...this, ...downAtEnd, ...hidden });
    copy.#captions = captions;
    return copy;
  }

  /** All nodes and clients. */
  get names(): readonly NodeId[] {
    return [...this.options.nodes, ...this.options.clients];
  }

  get nodes(): readonly NodeId[] {
    return this.options.nodes;
  }

  /** The protocol's assumptions that the model and the faults of this run do not guarantee. They can explain a violation. */
  get missingAssumptions(): readonly string[] {
    return missingAssumptions(this.protocol, { ...this.options, downAtEnd: this.#downAtEnd });
  }

  /** The events, messages and timers of the run, in columns. Throws if the run kept no trace. */
  get trace(): Trace {
    if (!this.#trace) throw new Mistake("This run kept no trace: simulate it without trace: false.");
    return this.#trace;
  }

  /** 16 hexadecimal digits that identify everything that happened, including states and messages. */
  get fingerprint(): string {
    return (this.#fingerprint ??= fingerprint(this.trace));
  }

  /**
   * Everything that one node saw, step by step, without the times. If a node has equal views of two runs, it cannot
   * distinguish them. With `before`, the view ends before that event. Throws if the run has no such node.
   */
  viewOf(node: NodeId, { before = Infinity }: { before?: number } = {}): readonly Sight<State>[] {
    const place = this.names.indexOf(node);
    if (place === none)
      throw new Mistake(`viewOf("${node}"): there is no such node, use one of ${this.names.join(", ")}.`);
    return viewOf(this.trace, this.names, place, before) as Sight<State>[];
  }

  /** The state of all nodes after the last event. */
  get end(): WorldView<State> {
    return this.worldAt(this.trace.length - 1);
  }

  /**
   * The state of all nodes just after the event with this number, from 0. A node that has not started has the state
   * null.
   */
  worldAt(event: number): WorldView<State> {
    const { trace } = this;
    if (!Number.isInteger(event) || event < 0 || event >= trace.length) {
      throw new Mistake(`worldAt(${event}): the run has the events 0 to ${trace.length - 1}.`);
    }
    const latest = trace.latestAt(event);
    const nodes = this.nodes.map((id, place) => {
      const last = latest[place]!;
      if (last === none) return { id, up: true, state: null };
      return { id, up: trace.happening(last) !== "crash", state: trace.events.state[last] as State };
    });
    return { timeMs: trace.events.at.at(event) / 1000, nodes };
  }
}
