/** Simulates services with the defaults of a lesson. */
import { isRecord } from "@lightcone/base";
import {
  asynchronous,
  constant,
  crashRecovery,
  type Fault,
  links,
  type Meter,
  Mistake,
  perfectClocks,
  type Run,
  type ScriptLine,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions, deferRun, requireNumber, withoutPrints } from "@lightcone/simulation/parts";
import type { Answer, Call } from "../calls.ts";
import { placeInStack } from "../compile/place-in-stack.ts";
import { hasRealNetwork, protocolOf } from "../define-services.ts";
import { adviceOnName, isAddressable } from "../hosts.ts";
import { sceneClients } from "../operations.ts";
import type { Service, ServiceState } from "../types.ts";
import { captionOf } from "./captions.ts";
import { cardWith, type View } from "./cards.ts";
import { withLabels } from "./labels.ts";
import { markRepeats } from "./repeats.ts";
import { type Routes, serviceOf } from "./routes.ts";

type ClientRequest = {
  readonly client: string;
  /** The service that receives it. Default: the first one. */
  readonly at?: string;
  /** "METHOD /path" or "METHOD /path body", or an object with `method`, `path`, `headers` and `body`. */
  readonly operation: unknown;
  /** When the client sends it. Default 0. */
  readonly atMs?: number;
  /** Data about this request for the scene's routes and checks. It is not sent. */
  readonly facts?: ScriptLine["facts"];
};

type Options = {
  /** The requests that clients send without a move of the reader. */
  readonly requests?: readonly ClientRequest[];
  /** The time that each message takes. Default 20. */
  readonly latencyMs?: number;
  /** The bandwidth of each link. By default it is unlimited. */
  readonly bytesPerMs?: number;
  /** Losses, delays, partitions, crashes and restarts, as in `simulate`. */
  readonly faults?: readonly Fault[];
  /** How long a client waits for an answer. Default 30,000. */
  readonly patienceMs?: number;
  /** When the run ends at the latest. Default: a second after the client of the last request would give up. */
  readonly untilMs?: number;
  /** Default 1. */
  readonly seed?: number;
  /** The fields of a node's card. Undefined keeps the usual card. */
  readonly view?: View;
};

const rules = {
  requests: "list",
  latencyMs: "number",
  bytesPerMs: "number",
  faults: "list",
  patienceMs: "number",
  untilMs: "number",
  seed: "number",
  view: "function",
} as const;

/**
 * Runs services in a cell, each on a node with its name. A service is a table of `Routes`, or a function as in
 * `defineServices`. The scene shows the values in messages, the state of each node, and a caption for each step.
 *
 * Every message takes the same time, clocks are perfect, and the date is 2025-01-15. Nothing fails by chance, but faults
 * and moves may lose and delay messages, and crash and restart nodes. A client's request fails if it gets a status of
 * 400 or more, although the server may have done a part of the work.
 *
 * @example
 * async function like() {
 *   const response = await fetch("http://database/likes");
 *   await fetch("http://database/likes", { method: "PUT", body: String((await response.json()) + 1) });
 *   return "thanks";
 * }
 * const database: Routes = {
 *   state: { likes: 0 },
 *   "GET /likes": ({ state }) => state.likes,
 *   "PUT /likes": ({ state, body }) => void (state.likes = body),
 * };
 * const requests = ["Ann", "Bob"].map((client) => ({ client, operation: "POST /like" }));
 * simulateServices({ app: { "POST /like": like }, database }, { requests });
 */
export function simulateServices(
  services: Readonly<Record<string, Service | Routes>>,
  options: Options = {},
  meter?: Meter,
): Run<ServiceState, Call | Answer> {
  const started = servicesIn(services);
  const nodes = Object.keys(started);
  const checked = checkedOptions("simulateServices", options, rules);
  const { latencyMs = 20, bytesPerMs, faults = [], patienceMs = 30_000, seed = 1, view } = checked;
  for (const name of ["latencyMs", "untilMs"] as const) requireIfGiven(checked, name, 0);
  for (const name of ["bytesPerMs", "patienceMs"] as const) requireIfGiven(checked, name, 0.001);
  const requests = [...(checked.requests ?? [])].map((request, place) => lineOf(request, place, nodes[0]!));
  // A node that only makes calls needs no address.
  const nameless = requests.find(({ at }) => nodes.includes(at) && !isAddressable(at));
  if (nameless !== undefined) throw new Mistake(adviceOnName(nameless.at));
  const lastMs = requests.reduce((latest, { atMs }) => Math.max(latest, atMs), 0);

  const look = { view: cardWith(view) as never, picture: { narrate: captionOf } };
  const protocol = protocolOf(
    started,
    { ...look, crashes: "machine", startDate: "2025-01-15" },
    {
      clients: sceneClients,
      onStart: markRepeats,
      patienceMs,
      tables: nodes.filter((name) => typeof services[name] !== "function"),
    },
  );
  const bandwidth = bytesPerMs === undefined ? {} : { bandwidth: { bytesPerMs, queueBytes: 1e9 } };
  const model = systemModel({
    timing: asynchronous(),
    clocks: perfectClocks,
    links: links({ latency: constant({ ms: latencyMs }), loss: 0, ...bandwidth }),
    failures: crashRecovery({ f: nodes.length }),
  });
  const until = { timeMs: checked.untilMs ?? lastMs + patienceMs + 1_000 };
  const labeled = withLabels(protocol);
  const settings = { nodes, model, faults, requests, patienceMs, seed, until };
  const simulateWhole = () => simulate(labeled, settings, meter) as Run<ServiceState, Call | Answer>;
  if (!meter?.defersRuns?.()) return simulateWhole();
  const beginning = withoutPrints(() => simulate(labeled, { ...settings, until: { ...until, events: 1 } }));
  return deferRun(beginning as Run<ServiceState, Call | Answer>, simulateWhole);
}

function requireIfGiven(options: Options, name: keyof Options, least: number): void {
  if (options[name] !== undefined) requireNumber(options[name], `simulateServices({ ${name} })`, least);
}

function servicesIn(given: unknown): Record<string, Service> {
  if (!isRecord(given) || Object.keys(given).length === 0)
    throw new Mistake(
      'simulateServices needs services by their names: simulateServices({ shop: { "GET /lamps": () => 50 } }).',
    );
  const entries = Object.entries(given).map(([name, service]) => {
    if (typeof service !== "function" && !isRecord(service))
      throw new Mistake(
        `The service "${name}" must be a table of routes, such as { "GET /lamps": () => 50 }, or a function that starts a node.`,
      );
    if (!(placeInStack in service) && hasRealNetwork())
      throw new Mistake(
        `The service "${name}" would use the real network and the real clock. Call simulateServices in a cell, or load the service with loadService from "lightcone/node".`,
      );
    return [name, typeof service === "function" ? service : serviceOf(name, service as Routes)];
  });
  return Object.fromEntries(entries) as Record<string, Service>;
}

function lineOf(request: ClientRequest, place: number, firstNode: string): ScriptLine {
  const where = `Request ${place + 1} of simulateServices`;
  checkedOptions(where, request, ["client", "at", "operation", "atMs", "facts"]);
  const { client, at = firstNode, operation, atMs = 0, facts = {} } = request;
  if (typeof client !== "string" || operation === undefined)
    throw new Mistake(
      `${where} needs a client and an operation, as in { client: "Ann", operation: "GET /lamps" }.`,
    );
  requireNumber(atMs, `${where}: atMs`, 0);
  return { client, at, operation, atMs, facts };
}
