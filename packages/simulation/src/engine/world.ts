import { draw, stream } from "../chance/random.ts";
import type { CutShort, WorldFault } from "../faults/fault.ts";
import { builtInClient } from "../clients/client.ts";
import { guestsOf } from "../clients/guests.ts";
import { between, microseconds } from "../protocol/delay.ts";
import { type Surroundings, surroundingsOf } from "../protocol/live.ts";
import type { EventView, NodeView } from "../protocol/property-types.ts";
import type { AnyProtocol, NodeId, Tagged } from "../protocol/protocol.ts";
import { Coalition, type Signature } from "../protocol/signature.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { happenings, none, Trace } from "../trace/trace.ts";
import { Adversary } from "./adversary.ts";
import { NodeContext, nodeClock, nodeFactsOf } from "./contexts.ts";
import { CurrentStep } from "./current-step.ts";
import { Disk } from "./disk.ts";
import type { Entity } from "./entity.ts";
import { EventQueue, kinds } from "./event-queue.ts";
import type { LiveRun } from "./live/live-run.ts";
import { type End, endOfDraw } from "./live/loaded-dice.ts";
import { Network } from "./network.ts";
import type { ReadOptions } from "./options.ts";
import { Properties } from "./properties.ts";
import { StruckFaults } from "./struck-faults.ts";
import { knownMessages } from "./versions.ts";

/** A signature that a Byzantine node cannot have. The message that contained it was refused. */
export type Forgery = { readonly event: number; readonly node: NodeId; readonly signature: Signature };

/** How many steps at the beginning of a run are checked and frozen, with and without a trace. Later, it is one in 256. */
const checkedSteps = { traced: 2_000, untraced: 100, unseen: 0 };

/** The complete state of a run. */
export class World {
  readonly options: ReadOptions;
  readonly entities: readonly Entity[];
  readonly places: ReadonlyMap<NodeId, number>;
  readonly queue = new EventQueue();
  readonly network: Network;
  readonly properties: Properties;
  readonly adversary: Adversary;
  /** The Byzantine nodes, if they cannot forge signatures; otherwise null. */
  readonly coalition: Coalition | null;
  readonly trace: Trace | null;
  readonly metrics = { events: 0, sent: 0, delivered: 0, lost: 0 };
  readonly forgeries: Forgery[] = [];
  readonly struck = new StruckFaults();
  /** The operations of the clients and their results. */
  readonly history: HistoryEvent[] = [];
  /** The client and the operation of each request, by id. */
  readonly operations = new Map<string, { readonly client: number; readonly operation: unknown }>();
  /** The longest duration of a step, in integer microseconds; 0 if steps take no time. */
  readonly phi: number;
  /** Whether some messages must be refused: because there is no link, or because a signature is forged. */
  readonly checksSends: boolean;
  /** Whether a node can receive a corrupted message without noticing. */
  readonly canReceiveGarbled: boolean;
  /** The messages that a node ignores if its version has no handler for them. */
  readonly knownMessages: ReadonlySet<string> | null;
  /** The number of first steps whose results are all checked and frozen. */
  readonly checkedSteps: number;
  readonly step = new CurrentStep();
  readonly surroundings: Surroundings;
  /** Null until a live program starts. */
  live: LiveRun | null = null;
  private loadableDraws = 0;
  private scheduledFaults = 0;
  /** Whether the run notes which facts of live programs its properties read. */
  notesReads = true;
  /** The number of lines that a console has reported. */
  printCount = 0;
  /** Integer microseconds. */
  now = 0;

  constructor(protocol: AnyProtocol, options: ReadOptions) {
    this.options = options;
    this.surroundings = surroundingsOf(protocol);
    const { nodes, clients, model, seed, faults, byzantine } = options;
    const names = [...nodes, ...clients];
    const traitors = Object.keys(byzantine);
    const correct = handlersOf(protocol);
    const client = options.workload
      ? handlersOf(options.workload.client ?? builtInClient(options.workload, clients))
      : correct;
    const ofNode = (name: NodeId) =>
      Object.hasOwn(byzantine, name) ? handlersOf(byzantine[name]!) : correct;
    const guests = options.requests && guestsOf(options.requests, protocol, options.workload);
    const ofClient = (name: NodeId) => (guests?.starts.has(name) ? handlersOf(guests.protocol) : client);
    this.phi = model.timing.kind === "asynchronous" ? 0 : microseconds(model.timing.phiMs);
    this.entities = names.map((name, place) =>
      this.entity(name, place, names, place < nodes.length ? ofNode(name) : ofClient(name)),
    );
    this.places = new Map(names.map((name, place) => [name, place]));
    this.network = new Network(model, names, seed, faults, this.struck);
    const watched = names.map((name, place) => place < nodes.length && !traitors.includes(name));
    this.properties = new Properties(protocol as never, names, watched);
    this.adversary = new Adversary(faults, model, traitors);
    this.coalition = model.failures.kind === "authenticatedByzantine" ? new Coalition(traitors) : null;
    this.checksSends = model.topology !== null || this.coalition !== null;
    const isCorrupting = model.links.corruption !== null || faults.some(({ kind }) => kind === "corrupt");
    this.canReceiveGarbled = isCorrupting && !model.links.checksum;
    this.knownMessages = knownMessages(protocol, options.versions);
    const unchecked = options.interceptor ? checkedSteps.unseen : checkedSteps.untraced;
    this.checkedSteps = options.trace ? checkedSteps.traced : unchecked;
    this.trace = options.trace ? new Trace(names.length) : null;
    for (const { place, name } of this.entities)
      this.queue.push(guests?.starts.get(name) ?? 0, place, none, 0, kinds.start, none, null);
    for (const { at, fault } of this.adversary.timed) this.schedule(fault, at);
  }

  /** Lets a fault strike at this time, after those that were scheduled for it earlier. */
  schedule(fault: WorldFault, at: number): void {
    // Node faults strike after the node has started, except omissions, which can affect its first messages.
    const first = "node" in fault && fault.kind !== "omit" ? Math.max(1, at) : at;
    this.queue.push(first, none, none, this.scheduledFaults++, kinds.fault, none, fault);
  }

  private entity(name: NodeId, place: number, names: readonly NodeId[], record: AnyProtocol): Entity {
    const { options } = this;
    const versions = Object.hasOwn(options.versions, name) ? options.versions[name]!.map(handlersOf) : null;
    const clock = nodeClock(options, name);
    const facts = nodeFactsOf(options, name, clock, () => this.now);
    const cutShort = options.faults
      .filter((fault) => fault.kind === "cutShort")
      .filter(({ node }) => node === name);
    return {
      place,
      name,
      record: versions ? versions[0]! : record,
      versions,
      isClient: place >= options.nodes.length,
      isByzantine: Object.hasOwn(options.byzantine, name),
      facts,
      context: new NodeContext(facts),
      messageContexts: names.map(() => undefined),
      requestContexts: names.map(() => undefined),
      clock,
      disk: (versions?.[0] ?? record).durable ? new Disk(options.model.storage, options.seed, name) : null,
      timers: new Map(),
      state: null,
      checkedState: null,
      isDown: false,
      life: 0,
      steps: 0,
      speed: null,
      choices: 0,
      busyUntil: 0,
      waiting: [],
      omissions: null,
      cutShort:
        cutShort.length > 0 ? new Map(cutShort.toReversed().map((fault) => [fault.inStep, fault])) : null,
    };
  }

  /** Begins the step of the next event. The arguments are those of `record`. */
  begin(entity: Entity, happening: number, record: number, cause: unknown): void {
    this.step.begin(entity, this.metrics.events, happening, record, cause);
  }

  /**
   * Adds an event to the trace, checks the properties, and returns the event's number. `happening` is an index in
   * `happenings`. Properties see `cause`.
   */
  record(entity: Entity, happening: number, record: number, cause: unknown): number {
    const event = this.metrics.events++;
    if (this.trace !== null) this.trace.events.add(happening, entity.place, this.now, record, entity.state);
    if (this.properties.isWatching) this.observe(entity, happening, event, cause);
    return event;
  }

  /** The names of the nodes that are down. */
  get down(): NodeId[] {
    return this.entities.filter(({ isDown }) => isDown).map(({ name }) => name);
  }

  /**
   * Records a fault that strikes now. `node` is `none` if the fault affects no single node. The trace has the `resolved`
   * fault, which names the nodes of a partition.
   */
  recordFault(fault: WorldFault | CutShort, node: number, resolved = fault): void {
    this.struck.add(fault, this.now);
    this.trace?.strikes.push({ fault: resolved, node, at: this.now, events: this.metrics.events });
  }

  /** Checks the properties after an event. */
  private observe(entity: Entity, number: number, event: number, cause: unknown): void {
    const happening = happenings[number]!;
    const isRequest = happening === "message" && isClientRequest(entity.record, cause as Tagged);
    const view: EventView = { kind: isRequest ? "request" : happening, node: entity.name, cause };
    this.step.part = "a property";
    const state = this.live === null ? entity.state : this.live.watched(entity.place, entity.state);
    this.properties.observe(event, this.now, entity.place, !entity.isDown, state, view);
    this.step.part = null;
  }

  /** The nodes as the conditions of faults see them, once all have started. */
  views(): readonly NodeView<never>[] {
    const views: NodeView<never>[] = [];
    for (const { isClient, name, isDown, state } of this.entities)
      if (!isClient) views.push({ id: name, up: !isDown, state: state as never });
    return views;
  }

  /** The seed of an entity's choices and timers. */
  choiceSeedOf(entity: Entity): number {
    const { seed, choiceSeed = seed } = this.options;
    return isEnvironment(entity) ? seed : Math.floor(choiceSeed);
  }

  /** Notes that an entity's code has drawn a random number. */
  noteDraw(entity: Entity): void {
    if (this.trace !== null && !isEnvironment(entity)) this.trace.draws.plain++;
  }

  /** The same for a draw that `choiceSeed` can load. Returns its end, if it is loaded. */
  noteLoadableDraw(entity: Entity): End | null {
    if (isEnvironment(entity)) return null;
    const draw = this.loadableDraws;
    this.loadableDraws++;
    if (this.trace !== null) this.trace.draws.loadable++;
    return endOfDraw(this.options.choiceSeed ?? 0, draw);
  }

  /** How long a step keeps its node busy: up to phi. */
  stepDuration(entity: Entity): number {
    entity.speed ??= stream(this.options.seed, "step", entity.name);
    return between(1, this.phi, draw(entity.speed, entity.steps));
  }
}

/** Clients and Byzantine nodes belong to the test, and not to the code that it tests. */
const isEnvironment = ({ isClient, isByzantine }: Entity): boolean => isClient || isByzantine;

/** Whether this message goes to `onRequest`, because `onMessage` has no handler for it. */
const isClientRequest = (record: AnyProtocol, { type }: Tagged): boolean =>
  type === "Request" && !record.onMessage[type];

/** V8 stores an object without a prototype as a hash table. An object with this empty prototype is faster to read. */
const nothing: object = Object.freeze(Object.create(null));

/** A copy that inherits nothing, so that a message of type "constructor" does not find an inherited function. */
const own = <Handlers>(handlers: Handlers): Handlers => Object.assign(Object.create(nothing), handlers);

/** A protocol's handlers, in a record that has the same shape for all protocols and is therefore fast to read. */
const handlersOf = ({
  name,
  init,
  onMessage,
  onTimer,
  onChoice,
  onRequest,
  durable,
  onRestart,
}: AnyProtocol) =>
  ({
    name,
    init,
    onMessage: own(onMessage),
    onTimer: own(onTimer),
    onChoice: onChoice && own(onChoice),
    onRequest,
    durable,
    onRestart,
  }) as AnyProtocol;
