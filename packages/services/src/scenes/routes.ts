/** A table of routes as a service. Its state lasts for the whole run, and becomes the facts of its node after each event. */
import { isRecord, listed } from "@lightcone/base";
import { Mistake } from "@lightcone/simulation";
import type { Untyped } from "@lightcone/simulation/parts";
import { flawIn } from "../facts.ts";
import { adviceOnName, isHostName } from "../hosts.ts";
import type { Process } from "../process.ts";
import { running } from "../running.ts";
import { behind } from "../stand-ins.ts";
import type { Handler, Service } from "../types.ts";
import { type Request, Response, textIn, urlIn, withoutByteOrderMark } from "../web/messages.ts";
import { SimulatedPromise } from "../web/promise.ts";
import { URLSearchParams } from "../web/search-params.ts";
import { percentDecoded } from "../web/utf8.ts";
import { parsedBody, responseOf, withoutBody } from "./bodies.ts";
import { flawInKey } from "./patterns.ts";
import { keepState, type Tools } from "./table-state.ts";

type Route = (
  given: Tools & {
    readonly request: Parameters<Handler>[0];
    /** The parts of the path that the route names with a colon. */
    readonly params: Readonly<Record<string, Untyped>>;
    readonly query: Readonly<Record<string, string | undefined>>;
    /** The parsed body if it is JSON, and otherwise its text. Undefined if it is empty. */
    readonly body: Untyped;
  },
) => unknown;

type Table = { readonly [route: `${string} /${string}`]: Route };

/**
 * A server for `simulateServices`, as a table of routes such as "GET /parcels/:id". The first route that fits a request
 * answers it. It may be async, and returns a `Response` or a value that is sent as JSON. A thrown `Response` is sent too. An
 * unknown path gets the status 404, and an unknown method 405. A route for GET also answers HEAD.
 *
 * @example
 * const bank: Routes = {
 *   state: { dollars: 50 },
 *   "GET /dollars": ({ state }) => state.dollars,
 *   "POST /charges/:amount"({ state, params, say }) {
 *     if (Number(params.amount) > state.dollars) return Response.json("too expensive", { status: 402 });
 *     state.dollars -= Number(params.amount);
 *     say("The bank takes the money.");
 *     return "paid";
 *   },
 * };
 * simulateServices({ bank }, { requests: [{ client: "Ann", operation: "POST /charges/20" }] });
 */
export type Routes = Table & {
  /**
   * The node's first state, as JSON data. Each run changes a copy of its own, which survives restarts, like a database.
   * Checks see all of it, and the scene shows the fields whose names do not begin with `_`.
   */
  readonly state?: object;
  /**
   * Runs at each start of the node, also after a crash. Requests wait until it has ended. It may set timers, and may
   * return further routes. Its variables are the node's memory, which a restart erases.
   */
  readonly start?: (tools: Tools) => FurtherRoutes | Promise<FurtherRoutes>;
};

/** A number is the result of `setTimeout`. */
type FurtherRoutes = Table | number | undefined | void;

type Entry = {
  readonly name: string;
  readonly method: string;
  readonly parts: string[];
  readonly route: Route;
};

export function serviceOf(node: string, { state = {}, start, ...table }: Routes): Service {
  const entries = entriesOf(node, table);
  checkState(node, state);
  if (start !== undefined && typeof start !== "function")
    throw new Mistake(`The start of "${node}" must be a function, such as start({ state, say }) { … }.`);
  const firstState: object = JSON.parse(JSON.stringify(state));
  return () => {
    const process = running("A table of routes");
    const tools = keepState(process, firstState);
    return SimulatedPromise.resolve(start?.(tools)).then((further) => {
      const all = isRecord(further) ? [...entries, ...entriesOf(node, further)] : entries;
      warnAboutName(process, all);
      return (request: Request) => answer(process, all, request, tools);
    }) as ReturnType<Service>;
  };
}

function entriesOf(node: string, table: object): Entry[] {
  return Object.entries(table).map(([name, route]: [string, unknown]) => {
    const [, method, path] = /^([A-Z]+) (\/[^\s?#]*)$/.exec(name) ?? [];
    if (method === undefined || path === undefined)
      throw new Mistake(
        `The service "${node}" has "${name}", which is not a route. Write a method in capitals and a path without a query, such as "GET /parcels/:id". A table may also have state and start.`,
      );
    const flaw = flawInKey(method, path);
    if (flaw !== null) throw new Mistake(`The route "${name}" of "${node}" cannot work. ${flaw}`);
    if (typeof route !== "function")
      throw new Mistake(`The route "${name}" of "${node}" must be a function, such as () => "done".`);
    return { name, method, parts: partsOf(path), route: route as Route };
  });
}

/** This mistake does not end the run, because clients can still reach the routes. */
function warnAboutName({ name: node, run }: Process, entries: readonly Entry[]): void {
  if (entries.length > 0 && !isHostName(node))
    run.warn({ message: `No fetch can reach the routes of "${node}".`, hint: adviceOnName(node), key: node });
}

function checkState(node: string, state: unknown): void {
  if (Object.prototype.toString.call(state) !== "[object Object]")
    throw new Mistake(`The state of "${node}" must be an object, such as state: { likes: 0 }.`);
  const path = flawIn(state);
  if (path !== null)
    throw new Mistake(
      `The state of "${node}" is copied as JSON, which would change ${path.join(".")}. Use only texts, finite numbers, booleans, null, lists and plain objects.`,
    );
}

/** A slash at the end of a path makes no difference. */
const partsOf = (path: string): string[] => path.replace(/\/$/, "").split("/").map(percentDecoded);

const isParameter = (part: string) => part.startsWith(":");

const fits = ({ parts }: Entry, given: readonly string[]): boolean =>
  parts.length === given.length &&
  parts.every((part, place) => (isParameter(part) ? given[place] !== "" : part === given[place]));

function answer(process: Process, entries: readonly Entry[], request: Request, tools: Tools) {
  const { pathname, search } = urlIn(request);
  const parts = partsOf(pathname);
  const fitting = entries.filter((entry) => fits(entry, parts));
  const entryFor = (wanted: string) => fitting.find(({ method }) => method === wanted);
  const entry = entryFor(request.method) ?? (request.method === "HEAD" ? entryFor("GET") : undefined);
  if (entry === undefined) {
    const path = percentDecoded(pathname);
    process.run.noteMissingRoute();
    return fitting.length === 0 ? unknownPath(path, entries) : unknownMethod(path, request.method, fitting);
  }
  const params = Object.fromEntries(
    entry.parts.flatMap((part, place) => (isParameter(part) ? [[part.slice(1), parts[place]]] : [])),
  );
  const given = {
    state: tools.state,
    requests: tools.requests,
    say: tools.say,
    request: request as Parameters<Handler>[0],
    params,
    query: search === "" ? {} : Object.fromEntries(new URLSearchParams(search)),
    body: parsedBody(withoutByteOrderMark(textIn(request) ?? "")),
  };
  const { route } = entry;
  process.routes.set(request, entry.name);
  const send = (result: unknown) => {
    const response = responseOf(process, entry.name, behind(result));
    return entry.method === request.method ? response : withoutBody(response);
  };
  return SimulatedPromise.resolve()
    .then(() => route(given))
    .then(send, (thrown: unknown) => {
      if (behind(thrown) instanceof Response) return send(thrown);
      throw thrown;
    });
}

const MOST_SUGGESTED = 3;

function unknownPath(path: string, entries: readonly Entry[]): Response {
  const names = entries.map(({ name }) => name);
  const advice = names.length > 0 && names.length <= MOST_SUGGESTED ? `; try ${listed(names, "or")}` : "";
  return Response.json(`there is no ${path}${advice}`, { status: 404 });
}

function unknownMethod(path: string, method: string, fitting: readonly Entry[]): Response {
  const methods = [...new Set(fitting.map((entry) => entry.method))];
  const headers = { Allow: methods.join(", ") };
  return Response.json(`${path} takes ${listed(methods, "or")}, not ${method}`, { status: 405, headers });
}
