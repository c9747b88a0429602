/** Services as a protocol. A state has only the facts of its node; the running program belongs to the latest state. */
import { listed } from "@lightcone/base";
import {
  type Context,
  defineProtocol,
  effects,
  Mistake,
  type Protocol,
  type Step,
} from "@lightcone/simulation";
import {
  asLive,
  checkedOptions,
  type ConnectionEnd,
  liveRun,
  runningStep,
  type Untyped,
} from "@lightcone/simulation/parts";
import { labelOf, viewOf } from "./appearance.ts";
import { createAttachments } from "./attachments.ts";
import { connectionErrors } from "./call-errors.ts";
import type { Answer, Call } from "./calls.ts";
import { placeInStack } from "./compile/place-in-stack.ts";
import { emptySnapshot, type Snapshot, withoutValues } from "./disk.ts";
import { addPlace } from "./errors.ts";
import { type Clients, workloadClients } from "./operations.ts";
import { Process } from "./process.ts";
import { Server } from "./server.ts";
import { readSurroundings } from "./surroundings.ts";
import type { Service, ServiceState } from "./types.ts";
import { type TimerKind, timerKinds } from "./timers.ts";
import { writtenTimesOf } from "./written-times.ts";

type ServiceProtocol<Facts> = Protocol<ServiceState<Facts>, Call | Answer, TimerKind>;

const passedOn = [
  "always",
  "sometimes",
  "eventually",
  "onStep",
  "monitors",
  "assumes",
  "explain",
  "view",
  "picture",
] as const;

/** The name, the properties and the look of services, as in `defineProtocol`. */
export type ServiceOptions<Facts = Record<string, Untyped>> = Pick<
  ServiceProtocol<Facts>,
  (typeof passedOn)[number]
> & {
  readonly name?: string;
  /** The service that takes the operations of a workload's clients. By default it is the first one. */
  readonly entry?: string;
  /**
   * What a crash stops. A dead "machine" is silent. Calls to a dead "process" fail with `TypeError: fetch failed`. With
   * "both", odd seeds stop processes and even seeds stop machines. Default "machine" in cells, and "both" for loaded
   * modules.
   */
  readonly crashes?: "machine" | "process" | "both";
  /** The date in UTC at which runs begin. Default "1970-01-01" in cells, and "2025-01-15T12:00:00Z" for loaded modules. */
  readonly startDate?: string;
};

/** A node draws the seed of its random numbers byte by byte, because a choice has a list of values. */
type Starting = {
  readonly bytes: readonly number[];
  readonly snapshot: Snapshot | null;
  readonly isRestart: boolean;
};
type Node = {
  readonly process: Process;
  server: Server | null;
  latest: object | null;
};

const starting = createAttachments<Starting>();
const nodes = createAttachments<Node>();
const snapshots = new WeakMap<object, Snapshot>();

const { choose, redirect } = effects<never>();
const drawByte = Object.freeze(choose("seed", Object.freeze([...Array(256).keys()])));
const SEED_BYTES = 4;

/**
 * Makes a protocol from ordinary async code. Each service is a function that starts a node, and may return a handler from
 * `Request` to `Response`. A node runs the service with its name; `api1` and `api2` both run `api`. If there is only
 * one service, all nodes run it. The fact `role` is shown next to the name of a node.
 *
 * `fetch` sends one message for the call and one for the answer. Bodies are texts. Timers
 * use the node's clock and wait at least 1 ms. `Date` is in UTC, and needs a model with clocks. Random numbers depend
 * only on the seed and the node. A `fetch` without its `await`, or a wait for a promise from outside the simulation,
 * ends the run. Without a signal, a call that gets no answer waits forever in a cell, and fails as in Node in a loaded module.
 *
 * @example
 * const greeting = defineServices({
 *   server: () => () => Response.json("hello"),
 *   async phone({ report }) {
 *     const response = await fetch("http://server/", { signal: AbortSignal.timeout(200) });
 *     report({ heard: await response.json() });
 *   },
 * });
 * simulate(greeting, { nodes: ["phone", "server"], model: systemModel({ timing: synchronous({ deltaMs: 20 }) }) });
 */
export function defineServices<Facts = Record<string, Untyped>>(
  services: Readonly<Record<string, Service>>,
  options: ServiceOptions<Facts> = {},
): ServiceProtocol<Facts> {
  return protocolOf(services, options, { clients: workloadClients });
}

/** The ways in which `simulateServices` differs from `defineServices`. */
type Conventions = {
  readonly clients: Clients;
  /** Runs in the first event of each life of a node, after its service has been called. */
  readonly onStart?: (process: Process) => void;
  readonly patienceMs?: number;
  /** The services that are tables of routes. */
  readonly tables?: readonly string[];
};

export function protocolOf<Facts>(
  services: Readonly<Record<string, Service>>,
  options: ServiceOptions<Facts>,
  { clients, onStart, patienceMs, tables }: Conventions,
): ServiceProtocol<Facts> {
  const names = checkedNames(services);
  checkedOptions("defineServices", options, ["name", "entry", "crashes", "startDate", ...passedOn]);
  const { entry = names[0]!, view = viewOf, crashes, startDate, ...rest } = options;
  const isLoaded = Object.values(services).some((service) => placeInStack in service);
  const nameAt = (node: string) =>
    [node, node.replace(/[ _-]?\d+$/, "")].find((name) => names.includes(name)) ??
    (names.length === 1 ? entry : undefined);
  const isEntry = (node: string) => clients.mayAskAnyNode || nameAt(node) === entry;
  const surroundings = {
    ...readSurroundings({ crashes, startDate }, isLoaded),
    isEntry,
    ...(isLoaded && { writtenTimesMs: Object.values(services).flatMap(writtenTimesOf) }),
    ...(patienceMs !== undefined && { patienceMs }),
    ...(tables && { tables }),
  };
  if (!names.includes(entry))
    throw new Mistake(`defineServices({ entry }) is "${entry}": use one of ${names.join(", ")}.`);

  const begin = (snapshot: Snapshot | null, { self }: Context): AnyStep => {
    if (nameAt(self) === undefined)
      throw new Mistake(
        `No service runs on the node ${self}. Name the nodes after the services, as in nodes: ${JSON.stringify(names)}.`,
      );
    const step = runningStep();
    const isRestart = step !== null && "timeMs" in step && step.timeMs > 0;
    return drawSeed({ bytes: [], snapshot, isRestart });
  };

  return defineProtocol<ServiceState, Call | Answer, TimerKind>({
    name: listed(names),
    // A node whose start has thrown has no state.
    view: (state, context) => (state === null ? {} : view(state as never, context)),
    label: labelOf,
    ...(rest as ServiceOptions),
    init: asLive((context: Context) => begin(null, context), surroundings),
    durable: snapshotOf,
    onRestart: begin,
    onChoice: {
      seed(state, byte: number, context) {
        const { bytes: earlier, snapshot, isRestart } = starting.read(state) ?? cannotBranch();
        const bytes = [...earlier, byte];
        if (bytes.length < SEED_BYTES) return drawSeed({ bytes, snapshot, isRestart });
        const process = new Process(context, {
          snapshot,
          isRestart,
          run: liveRun() ?? cannotBranch(),
          service: services[nameAt(context.self)!]!,
          seed: bytes.reduce((sum, one) => sum * 256 + one),
        });
        const node: Node = { process, server: null, latest: null };
        return stepOf(node, context, () => {
          node.server = new Server(process, clients);
          onStart?.(process);
        });
      },
    },
    onMessage: {
      Call: (state, call, context) =>
        advance(state, context, ({ server }) => server!.answer(call, context.from)),
      Answer: (state, answer, context) =>
        advance(state, context, ({ process }) => process.calls.receive(answer)),
    },
    onTimer: timerHandlers(),
    onRequest(state, request, context) {
      if (isEntry(context.self)) return advance(state, context, ({ server }) => server!.perform(request));
      const node = context.cluster.find(isEntry);
      return advance(state, context, ({ process }) => process.effects.push(redirect(request.id, node)));
    },
  }) as ServiceProtocol<Untyped>;
}

type AnyStep = Step<ServiceState, Call | Answer, TimerKind>;

function timerHandlers(): Untyped {
  const handler =
    (work: (node: Node, key: string) => void) =>
    (state: object, context: Context & { readonly key: string }) =>
      advance(state, context, (node) => work(node, context.key));
  const ends = Object.keys(connectionErrors) as ConnectionEnd[];
  return Object.fromEntries([
    ...timerKinds.map((kind) => [kind, handler(({ process }, key) => process.timers.fire(kind, key))]),
    ...ends.map((end) => [end, handler(({ process }, key) => process.calls.disconnect(end, key))]),
    ["abandoned", handler(({ server }, key) => server!.abandon(key))],
  ]);
}

function snapshotOf(state: object): Snapshot {
  const node = nodes.read(state);
  return node?.latest === state ? node.process.disk.snapshot : (snapshots.get(state) ?? emptySnapshot);
}

function checkedNames(services: unknown): string[] {
  const entries = Object.entries(Object(services) as object) as [string, unknown][];
  if (entries.length === 0)
    throw new Mistake(
      "defineServices needs services by their names: defineServices({ api: () => handler }).",
    );
  for (const [name, service] of entries) {
    if (typeof service !== "function")
      throw new Mistake(
        `The service "${name}" must be a function that starts a node, such as () => async (request) => Response.json(…). If it comes from loadService, await that.`,
      );
    if (!(placeInStack in service) && hasRealNetwork())
      throw new Mistake(
        `The service "${name}" would use the real network and the real clock. Put it into a module of its own, and load that with loadService from "lightcone/node".`,
      );
  }
  return entries.map(([name]) => name);
}

/** The code of cells is always compiled, and in their realm `fetch` is a getter that throws. */
export const hasRealNetwork = () =>
  typeof Object.getOwnPropertyDescriptor(globalThis, "fetch")?.value === "function";

function drawSeed(birth: Starting): AnyStep {
  const state = { waitsFor: [], resumedAt: null };
  starting.attach(state, birth);
  return [state, drawByte];
}

function advance(state: object, context: Context, work: (node: Node) => void): AnyStep {
  const node = nodes.read(state);
  return node?.latest === state ? stepOf(node, context, () => work(node)) : cannotBranch();
}

function stepOf(node: Node, context: Context, work: () => void): AnyStep {
  const { process } = node;
  try {
    const caused = process.step(context, work);
    const state = {
      ...process.reports.facts,
      waitsFor: process.calls.receivers,
      resumedAt: process.resumedAt,
    };
    node.latest = state;
    nodes.attach(state, node);
    if (process.disk.snapshot !== emptySnapshot) snapshots.set(state, withoutValues(process.disk.snapshot));
    return [state, ...caused] as AnyStep;
  } catch (error) {
    addPlace(process.service, error);
    throw error;
  }
}

function cannotBranch(): never {
  throw new Mistake(
    "A service is a running program, so it can only go on from its latest state. Use simulate, sweep, shrink or testService, and leave its states as they are.",
  );
}
