/** What a run keeps for live programs beyond their states. Nothing here changes the run's fingerprint, except connections. */
import type { ScriptLine } from "../../clients/scripted.ts";
import { Mistake } from "../../values/mistake.ts";
import { type Surroundings, resumedAtIn } from "../../protocol/live.ts";
import type { NodeView } from "../../protocol/property-types.ts";
import type { NodeId } from "../../protocol/protocol.ts";
import { type Incident, type ServiceCoverage, mergeServiceCoverage } from "../../sweep/facts-and-errors.ts";
import type { HandlerError, OpenCall, RouteErrors } from "../../trace/trace.ts";
import type { RunWarning } from "../../views/appearance.ts";
import { runningWorld } from "../printing.ts";
import type { World } from "../world.ts";
import { Connections } from "./connections.ts";
import type { End } from "./loaded-dice.ts";
import { type LostValue, withGuards } from "./lost-values.ts";

/** The facts of one node, which the run keeps for its next life. */
export type NodeReports = {
  facts: Readonly<Record<string, unknown>>;
  readonly lasting: Set<string>;
  lost?: readonly LostValue[];
};

/** Every state has the first two, and JSON asks for the third. */
const notFacts = ["waitsFor", "resumedAt", "toJSON"];

const MOST_HANDLER_ERRORS = 5;
const MOST_WARNINGS = 10;

/** The `LiveRun` of the run that is processing events; null outside of runs. */
export function liveRun(): LiveRun | null {
  const world = runningWorld();
  return world && (world.live ??= new LiveRun(world));
}

export class LiveRun {
  readonly surroundings: Surroundings;
  /** Null in cells whose crashes stop whole machines, which are silent. */
  readonly connections: Connections | null;
  /** Whether nobody will draw this run, or look at a state before its end. */
  readonly isUnseen: boolean;
  /** In such a run, the facts that a node changes in place instead of reporting them. */
  readonly unreported = new Map<NodeId, object>();
  /** The requests of `simulate`'s option with this name. */
  readonly requests: readonly ScriptLine[];
  /** @internal */
  readonly routeErrors: RouteErrors;
  readonly #world: World;
  readonly #reports = new Map<NodeId, NodeReports>();
  readonly #read = new Set<string>();
  readonly #reported = new Set<string>();
  readonly #unguarded = new Set<string>();
  readonly #erased = new Set<string>();
  readonly #incidents = { errors: new Map<string, Incident>(), statuses: new Map<string, Incident>() };
  /** The latest state of each node, and the same state as properties see it. */
  readonly #watched: { readonly state: unknown; readonly seen: object }[] = [];
  readonly #watcher: ProxyHandler<object> = {
    get: (state, name) => Reflect.get(state, this.#noteRead(name)),
    has: (state, name) => Reflect.has(state, this.#noteRead(name)),
    ownKeys: (state) => {
      this.#looks.hasSeenNode = true;
      return Reflect.ownKeys(state);
    },
    getOwnPropertyDescriptor: (state, name) => {
      this.#looks.hasSeenNode = true;
      return Reflect.getOwnPropertyDescriptor(state, name);
    },
  };
  /** Whether a property has judged a node without reading a fact, for example by `up`. */
  readonly #looks: Looks = { hasSeenNode: false };

  constructor(world: World) {
    const { crashes, isLoaded } = world.surroundings;
    const stopsProcesses = crashes === "both" ? world.options.seed % 2 !== 0 : crashes === "process";
    this.#world = world;
    this.routeErrors = world.trace?.routeErrors ?? new Map();
    this.surroundings = world.surroundings;
    this.isUnseen = world.options.interceptor !== undefined;
    this.requests = world.options.requests ?? [];
    this.connections =
      stopsProcesses || isLoaded
        ? (Object.freeze(new Connections(world, stopsProcesses)) as Connections)
        : null;
    for (const node of world.properties.nodes) this.#watchView(node);
    // V8 keeps a function that is written into an assignment to a field until its next full collection, and so the whole run.
    world.properties.onView = this.#prepareView.bind(this);
    Object.freeze(this); // the code under test must not replace what properties see
  }

  /** Begins a life of a node. Only its lasting facts remain. */
  begin(node: NodeId): NodeReports {
    const { facts = {}, lasting = new Set<string>(), lost = [] } = this.#reports.get(node) ?? {};
    for (const name of Object.keys(facts)) if (!lasting.has(name)) this.#erased.add(name);
    const kept = Object.entries(facts).filter(([name]) => lasting.has(name));
    const reports = { facts: Object.fromEntries(kept), lasting, lost };
    this.#reports.set(node, reports);
    return reports;
  }

  /** Notes a fact that its node did not have. */
  noteReport(fact: string): void {
    this.#reported.add(fact);
    this.#unguarded.add(fact);
  }

  #prepareView(node: NodeView<unknown>): void {
    this.#guard(node);
    this.#watchView(node);
  }

  /** Makes `node.charges` a mistake instead of undefined. Getters are costly, so only a view with new facts gets them. */
  #guard(node: object): void {
    for (const fact of this.#unguarded) {
      this.#unguarded.delete(fact);
      if (fact in node) continue;
      Object.defineProperty(node, fact, {
        get() {
          throw new Mistake(`A node has its facts in its state: read node.state.${fact}, not node.${fact}.`);
        },
      });
    }
  }

  /** Notes that a property reads `up`, or the state of a node that is not a service. Getters are costly, so it stops after the first read. */
  #watchView(node: NodeView<unknown>): void {
    if (this.#hasLooked || !this.#world.properties.judgesOnlyNodes) return;
    const isService = this.#watched.some((watched) => watched?.seen === node.state);
    watchField(node, "up", this.#looks);
    if (!isService) watchField(node, "state", this.#looks);
  }

  /** Counts an error or a status. Those with the same key count as one kind. */
  count(group: "errors" | "statuses", key: string, words = key): void {
    const known = this.#incidents[group].get(key);
    this.#incidents[group].set(key, { count: (known?.count ?? 0) + 1, words: known?.words ?? words });
  }

  /** Tells captions what the running event has finished, such as "saved “orders”". */
  tell(deed: string): void {
    const { trace, step } = this.#world;
    trace?.deeds.set(step.event, (trace.deeds.get(step.event) ?? new Set<string>()).add(deed));
  }

  /** Notes a call until the returned function is called. Null if the run has no trace. @internal */
  noteOpenCall(call: OpenCall): (() => void) | null {
    const { trace, step } = this.#world;
    if (!trace) return null;
    const noted = { ...call, event: step.event };
    trace.openCalls.add(noted);
    return () => trace.openCalls.delete(noted);
  }

  /** Notes that a line of an exercise's answer has led to a call. @internal */
  noteAnswerCall(line: number, request: string): void {
    const { trace, step } = this.#world;
    trace?.answerCalls.push({ event: step.event, line, request });
  }

  /** Notes that a table has no route for the request that it answers in the running event. @internal */
  noteMissingRoute(): void {
    const { trace, step } = this.#world;
    trace?.missingRoutes.add(step.event);
  }

  /** Notes that a program has drawn a random number. */
  noteDraw(node: NodeId): void {
    const world = this.#world;
    world.noteDraw(world.entities[world.places.get(node)!]!);
  }

  /** Notes a draw that a `choiceSeed` can load, and says at which end of its range it must lie. */
  noteLoadableDraw(node: NodeId): End | null {
    const world = this.#world;
    return world.noteLoadableDraw(world.entities[world.places.get(node)!]!);
  }

  /** Notes a call that leaves no message, because its signal aborted before it could leave. */
  noteAbortedCall(to: NodeId, site: string | null): void {
    const { trace, step } = this.#world;
    trace?.abortedCalls.set(step.event, { to, site });
  }

  /** Notes an error status for the request `id` of a client, so that a story can show it. @internal */
  noteErrorResponse(id: string, status: number, body: string): void {
    const { trace, step } = this.#world;
    trace?.errorResponses.push({ event: step.event, id, status, body });
  }

  /** Keeps the first error of each place, so that a page can show its line. */
  keepError(thrown: HandlerError): void {
    const known = this.#world.trace?.handlerErrors;
    if (known === undefined || known.length === MOST_HANDLER_ERRORS) return;
    if (known.every(({ site }) => site !== thrown.site)) known.push(thrown);
  }

  /** Notes that a route has ended with this error, or without one. @internal */
  noteRouteEnd(route: string, thrown: HandlerError | null): void {
    if (this.#world.struck.all.length > 0) return;
    if (thrown === null || !this.routeErrors.has(route)) this.routeErrors.set(route, thrown);
  }

  /** Keeps a warning for the scene and for `check`. The run goes on unchanged. @internal */
  warn(warning: RunWarning): void {
    const known = this.#world.trace?.warnings;
    if (known === undefined || known.length === MOST_WARNINGS) return;
    if (known.every(({ message }) => message !== warning.message)) known.push(warning);
  }

  /** A node's state for properties. It notes the facts that they read, and refuses values that JSON has lost. */
  watched(place: number, state: unknown): unknown {
    if (resumedAtIn(state) === undefined) return state;
    if (this.#watched[place]?.state !== state) {
      const { notesReads, options } = this.#world;
      const guarded = withGuards(state as object, this.#reports.get(options.nodes[place]!)?.lost);
      this.#watched[place] = { state, seen: notesReads ? new Proxy(guarded, this.#watcher) : guarded };
    }
    return this.#watched[place]!.seen;
  }

  /** Null if there is nothing to say. */
  get coverage(): ServiceCoverage | null {
    const { errors, statuses } = this.#incidents;
    // A property that clones a state reads all its facts.
    const names = this.#world.notesReads ? this.#read : this.#reported;
    const read = [...names].filter((name) => !notFacts.includes(name) && !(name in Object.prototype));
    const reported = this.#world.properties.isWatching ? [...this.#reported] : [];
    if (read.length + reported.length + errors.size + statuses.size === 0) return null;
    return mergeServiceCoverage({
      read,
      reported,
      erased: read.filter((name) => this.#erased.has(name)),
      ...(this.#ignoresFacts && { ignored: reported }),
      errors: Object.fromEntries(errors),
      statuses: Object.fromEntries(statuses),
    });
  }

  get #hasLooked(): boolean {
    return this.#read.size > 0 || this.#looks.hasSeenNode || !this.#world.notesReads;
  }

  get #ignoresFacts(): boolean {
    return this.#world.properties.judgesOnlyNodes && this.#reported.size > 0 && !this.#hasLooked;
  }

  #noteRead(name: string | symbol): string | symbol {
    if (typeof name === "string") this.#read.add(name);
    return name;
  }
}

type Looks = { hasSeenNode: boolean };

/** V8 keeps a getter until its next full collection, so the getter must not lead to the run. */
function watchField(node: NodeView<unknown>, field: "up" | "state", looks: Looks): void {
  const value = node[field];
  const get = () => {
    looks.hasSeenNode = true;
    return value;
  };
  Object.defineProperty(node, field, { get });
}
