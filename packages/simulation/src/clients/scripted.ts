import { defineProtocol } from "../protocol/define-protocol.ts";
import { effects } from "../protocol/effects.ts";
import type { AnyProtocol, NodeId } from "../protocol/protocol.ts";
import { Mistake, refuseUnknownKeys, requireNumber } from "../values/mistake.ts";
import type { Reply, Request } from "./client.ts";
import { cleverClients, type Workload } from "./workload.ts";

/** One request of a script. */
export type ScriptLine = {
  readonly client: NodeId;
  /** When the client sends it, on its own clock. */
  readonly atMs: number;
  /** The node that receives it. */
  readonly at: NodeId;
  readonly operation: unknown;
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

export type Script = Required<ScriptOptions> & { readonly lines: readonly ScriptLine[] };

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
export function scripted(lines: readonly ScriptLine[], options: ScriptOptions = {}): Workload {
  const { patienceMs = 1_000, retries = 0, inTurn = false } = options;
  const script: Script = { lines, patienceMs, retries, inTurn };
  checkScript(script, options);
  const protocol = clientOf(script);
  scripts.set(protocol, script);
  return cleverClients({ clients: [...new Set(lines.map(({ client }) => client))], protocol });
}

function clientOf({ lines, patienceMs, retries, inTurn }: Script): AnyProtocol {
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

  /** The state: the ids of requests without an answer. An id occurs once for each time that the request was sent. */
  return defineProtocol<readonly string[], Request | Reply, "next" | "patience">({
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
        const [{ at, operation }, id] = [lines[Number(key)]!, ids[Number(key)]!];
        return [[...waiting, id], invoke(id, operation), ...ask(at, id)];
      },
      patience(waiting, { key: id, cluster }) {
        const sent = waiting.filter((other) => other === id).length;
        if (sent > retries) return [waiting.filter((other) => other !== id), complete(id, "info", null)];
        const first = cluster.indexOf(lineOf.get(id)!.at);
        return [[...waiting, id], ...ask(cluster[(first + sent) % cluster.length]!, id)];
      },
    },

    onMessage: {
      Request: (waiting) => [waiting], // clients receive no requests
      Reply: (waiting, { id, outcome, result }) =>
        waiting.includes(id)
          ? [
              waiting.filter((other) => other !== id),
              complete(id, outcome, result),
              cancelTimer("patience", id),
            ]
          : [waiting],
    },
  }) as unknown as AnyProtocol;
}

function checkScript({ lines, patienceMs, retries }: Script, options: ScriptOptions): void {
  refuseUnknownKeys(options, ["patienceMs", "retries", "inTurn"], "scripted");
  requireNumber(patienceMs, "scripted({ patienceMs })", 0.001);
  requireNumber(retries, "scripted({ retries })", 0);
  if (!Array.isArray(lines))
    throw new Mistake(
      `scripted takes a list of requests: [{ client: "Ann", atMs: 10, at: "A", operation: { f: "read" } }].`,
    );
  lines.forEach((line, place) => {
    const where = `Line ${place + 1} of the script`;
    if (typeof line.client !== "string" || typeof line.at !== "string")
      throw new Mistake(
        `${where} needs the names of a client and of the node that it asks, such as client: "Ann", at: "A".`,
      );
    requireNumber(line.atMs, `${where}: atMs`, 0);
  });
}
