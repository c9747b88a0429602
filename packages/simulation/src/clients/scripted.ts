import { defineProtocol } from "../protocol/define-protocol.ts";
import { effects } from "../protocol/effects.ts";
import type { AnyProtocol, NodeId } from "../protocol/protocol.ts";
import { Mistake, requireNumber } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import type { Untyped } from "../values/untyped.ts";
import type { Reply, Request } from "./client.ts";
import { chooseNode, follow, isRedirect, type Route } from "./redirect.ts";
import { cleverClients, type Workload } from "./workload.ts";

/** One request of a script. */
export type ScriptLine = {
  readonly client: NodeId;
  /** When the client sends it, on its own clock. */
  readonly atMs: number;
  /** The node that receives it. */
  readonly at: NodeId;
  readonly operation: unknown;
  /** Data about this request for the checks of a scene. The node does not get it. */
  readonly facts?: Readonly<Record<string, Untyped>>;
  /** The name that checks see, if one client sends the requests of a crowd. @internal */
  readonly customer?: string;
};

/** How the clients of `scripted` wait and retry. */
export type ScriptOptions = {
  /** How long a client waits for an answer. Default 1,000. */
  readonly patienceMs?: number;
  /**
   * How often the client then repeats the request, each time at the next node. After the last one, the operation ends
   * as `info`. Default 0.
   */
  readonly retries?: number;
  /**
   * Whether a client waits for one operation to end before it begins the next, even if the script says otherwise.
   * Default false.
   */
  readonly inTurn?: boolean;
};

export type Script = Required<ScriptOptions> & {
  readonly lines: readonly ScriptLine[];
  /** The nodes at which the clients retry. Default: all. */
  readonly entries?: readonly NodeId[];
};

const { send, setTimer, cancelTimer, invoke, complete } = effects<Request | Reply, "next" | "patience">();

/** How often a client that is waiting for its turn checks again, in milliseconds. */
const lookAgainMs = 1;

/** The script behind each protocol that `scripted` made. */
const scripts = new WeakMap<AnyProtocol, Script>();

/** The script that a workload follows, or null if it has none. */
export const scriptOf = ({ client }: Workload): Script | null => (client && scripts.get(client)) ?? null;

/**
 * Clients that send exactly the given requests, each at its time and to its node.
 *
 * @example
 * import { abd } from "lightcone/protocols/abd";
 *
 * simulate(abd(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   workload: scripted([
 *     { client: "Ann", atMs: 10, at: "A", operation: { f: "write", value: 1 } },
 *     { client: "Bob", atMs: 200, at: "C", operation: { f: "read" } },
 *   ]),
 * }).history;
 */
export function scripted(lines: readonly ScriptLine[], given: ScriptOptions = {}): Workload {
  const options = checkedOptions("scripted", given, {
    patienceMs: "number",
    retries: "number",
    inTurn: "flag",
  });
  const { patienceMs = 1_000, retries = 0, inTurn = false } = options;
  return followScript({ lines, patienceMs, retries, inTurn });
}

/** The clients that follow a script. */
export function followScript(script: Script): Workload {
  checkScript(script);
  const protocol = clientOf(script);
  scripts.set(protocol, script);
  return cleverClients({ clients: [...new Set(script.lines.map(({ client }) => client))], protocol });
}

/** The same workload, whose clients choose only among these nodes. Clients with a protocol of their own stay as they are. */
export function withEntries(workload: Workload, entries: readonly NodeId[]): Workload {
  const script = scriptOf(workload);
  if (!script) return { ...workload, entries };
  return { ...workload, client: followScript({ ...script, entries }).client };
}

/** The requests without an answer. An id occurs once for each try, and a request that was redirected also has a route. */
type Waiting = readonly (string | (Route & { readonly id: string }))[];

const triesOf = (waiting: Waiting, id: string) => waiting.filter((other) => other === id).length;
const withoutRoute = (waiting: Waiting, id: string) =>
  waiting.filter((other) => typeof other === "string" || other.id !== id);
const without = (waiting: Waiting, id: string) => withoutRoute(waiting, id).filter((other) => other !== id);

function clientOf({ lines, patienceMs, retries, inTurn, entries }: Script): AnyProtocol {
  // With `inTurn`, each client numbers its own requests, as in `closedLoop`. Otherwise the script's lines are numbered.
  const turns = new Map<NodeId, number>();
  const ids = lines.map(({ client }, place) => {
    const turn = (turns.get(client) ?? 0) + 1;
    turns.set(client, turn);
    return `${client}-${inTurn ? turn : place + 1}`;
  });
  const lineOf = new Map(ids.map((id, place) => [id, lines[place]!]));
  const ask = (to: NodeId, id: string) => [
    send(to, { type: "Request", id, operation: lineOf.get(id)!.operation }),
    setTimer("patience", { afterMs: patienceMs }, id),
  ];

  const nodeFor = (id: string, tries: number, cluster: readonly NodeId[]) =>
    chooseNode(lineOf.get(id)!.at, tries, cluster, entries);

  return defineProtocol<Waiting, Request | Reply, "next" | "patience">({
    name: "client",

    init: ({ self }) => [
      [],
      ...lines.flatMap(({ client, atMs }, place) =>
        client === self ? [setTimer("next", { afterMs: atMs }, String(place))] : [],
      ),
    ],

    onTimer: {
      next(waiting, { key }) {
        if (inTurn && waiting.length > 0) return [waiting, setTimer("next", { afterMs: lookAgainMs }, key)];
        const { at, operation } = lines[Number(key)]!;
        const id = ids[Number(key)]!;
        return [[...waiting, id], invoke(id, operation), ...ask(at, id)];
      },
      patience(waiting, { key: id, cluster }) {
        const tries = triesOf(waiting, id);
        if (tries > retries) return [without(waiting, id), complete(id, "info", null)];
        return [[...withoutRoute(waiting, id), id], ...ask(nodeFor(id, tries, cluster), id)];
      },
    },

    onMessage: {
      Request: (waiting) => [waiting], // clients receive no requests
      Reply(waiting, reply, { from, cluster }) {
        const { id, outcome, result } = reply;
        if (!waiting.includes(id)) return [waiting];
        if (!isRedirect(reply))
          return [without(waiting, id), complete(id, outcome, result), cancelTimer("patience", id)];
        const earlier = waiting.filter((other) => typeof other !== "string").find((other) => other.id === id);
        const asked = earlier ?? { to: nodeFor(id, triesOf(waiting, id) - 1, cluster), hops: 0 };
        const route = follow(asked, reply, from, cluster);
        if (!route) return [waiting];
        const { operation } = lineOf.get(id)!;
        return [
          [...withoutRoute(waiting, id), { ...route, id }],
          send(route.to, { type: "Request", id, operation }),
        ];
      },
    },
  }) as unknown as AnyProtocol;
}

const lineRules = {
  client: "any",
  atMs: "any",
  at: "any",
  operation: "any",
  facts: "object",
  customer: "text",
} as const;

function checkScript({ lines, patienceMs, retries }: Script): void {
  requireNumber(patienceMs, "scripted({ patienceMs })", 0.001);
  requireNumber(retries, "scripted({ retries })", 0);
  if (!Array.isArray(lines))
    throw new Mistake(
      `scripted takes a list of requests: [{ client: "Ann", atMs: 10, at: "A", operation: { f: "read" } }].`,
    );
  lines.forEach((line, place) => {
    const where = `Line ${place + 1} of the script`;
    checkedOptions(where, line, lineRules);
    if (typeof line.client !== "string" || typeof line.at !== "string")
      throw new Mistake(
        `${where} needs the names of a client and of the node that it asks, such as client: "Ann", at: "A".`,
      );
    requireNumber(line.atMs, `${where}: atMs`, 0);
  });
}
