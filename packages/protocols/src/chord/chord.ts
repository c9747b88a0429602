/**
 * Chord — Stoica, Morris, Karger, Kaashoek & Balakrishnan, SIGCOMM 2001: iterative lookups with fingers (§4), joins by
 * stabilization (§5.1), and successor lists (§5.2).
 * Left out: values and their transfer, virtual nodes, and hashing (a node's name contains its identifier).
 * Departures: a node adopts a closer successor only after that node has answered, so a dead node cannot push a live one
 * out of the list. It checks its predecessor only when another node claims that place.
 */
import { type Context, defineProtocol, effects, type NodeId, type Step } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { crashesOnly, noLoss } from "../shared/assumptions.ts";
import { roundTripWithin } from "../shared/timing-assumptions.ts";
import { chordOptions } from "./option-rules.ts";
import {
  closestPreceding,
  fingerStart,
  idOf,
  isBetween,
  nameOf,
  stableTable,
  type Table,
  without,
} from "./routing.ts";

/** A search in progress. The last node of `path` is being asked, and the nodes in `dead` have timed out. */
type Search = { readonly key: number; readonly path: readonly number[]; readonly dead: readonly number[] };

export type Message =
  | { readonly type: "Find"; readonly name: string; readonly key: number; readonly dead: readonly number[] }
  | { readonly type: "Closer"; readonly name: string; readonly node: number }
  | { readonly type: "Owner"; readonly name: string; readonly successors: readonly number[] }
  | { readonly type: "GetNeighbors" }
  | {
      readonly type: "Neighbors";
      readonly predecessor: number | null;
      readonly successors: readonly number[];
    }
  | { readonly type: "Notify" };

export type State = Table & {
  readonly awaited: readonly number[]; //  nodes that have not answered GetNeighbors yet
  readonly searches: Readonly<Record<string, Search>>; //  named "join", "finger 3" or "lookup 0"
  readonly found: readonly { readonly key: number; readonly owner: number; readonly atMs: number }[];
};

export type Options = {
  /** The ring has 2^bits positions. Default 6. */
  readonly bits?: number;
  /** The length of the successor list. Default 3. */
  readonly listLength?: number;
  /** The time between two rounds of stabilization. Default 100; null turns it off. */
  readonly stabilizeMs?: number | null;
  /** The time between two repairs of a finger. Default 200; null turns them off. */
  readonly fixFingersMs?: number | null;
  /** A node that is silent for this long counts as dead. Default 50. */
  readonly timeoutMs?: number;
  /** The nodes that join later, each through a member. All others start as a stable ring. */
  readonly joins?: Readonly<Record<NodeId, { readonly atMs: number; readonly via: NodeId }>>;
  readonly lookups?: readonly { readonly atMs: number; readonly from: NodeId; readonly key: number }[];
};

type Timer = "lookup" | "join" | "stabilize" | "fix finger" | "no answer" | "no route";
type Next = Step<State, Message, Timer>;
const { send, setTimer, cancelTimer } = effects<Message, Timer>();

const later = (timer: Timer, afterMs: number | null, key?: string) =>
  afterMs === null ? [] : [setTimer(timer, { afterMs }, key)];

/**
 * A Chord ring. Name each node after its position: "N8".
 *
 * @example
 * simulate(chord({ lookups: [{ atMs: 5, from: "N8", key: 54 }] }), {
 *   nodes: ["N8", "N21", "N42", "N56"],
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }) }),
 *   until: { timeMs: 90 },
 * });
 */
export function chord(given: Options = {}) {
  const options = checkedOptions("chord", given, chordOptions);
  const { bits = 6, listLength = 3, stabilizeMs = 100, fixFingersMs = 200, timeoutMs = 50 } = options;
  const { joins = {}, lookups = [] } = options;
  requireRanges("chord", { bits: [bits, whole(1, 30)], listLength: [listLength, whole(1)] });
  const position = whole(0, (1 << bits) - 1);
  for (const { key } of lookups) requireRanges("chord", { key: [key, position] });
  const upkeep = [...later("stabilize", stabilizeMs), ...later("fix finger", fixFingersMs, "0")];

  /** Ends a search. The first of `successors` owns the key; an empty list means that the search failed. */
  function finish(
    state: State,
    name: string,
    key: number,
    successors: readonly number[],
    context: Context,
  ): Next {
    const { [name]: _, ...searches } = state.searches;
    const next = { ...state, searches };
    const [purpose, index] = name.split(" ");
    const [owner] = successors;
    if (owner === undefined) return [next, ...later("join", purpose === "join" ? timeoutMs : null)];
    if (purpose === "join") return [{ ...next, successors }, ...upkeep];
    if (purpose === "finger") return [{ ...next, fingers: state.fingers.with(Number(index), owner) }];
    return [{ ...next, found: [...state.found, { key, owner, atMs: context.clock }] }];
  }

  /** Asks the last node of the path. With an empty path, the node consults its own table. */
  function search(state: State, name: string, { key, path, dead }: Search, context: Context): Next {
    const id = idOf(context.self);
    const table = without(state, dead);
    const asked = path.at(-1) ?? closestPreceding(table, id, key);
    if (asked === id) return finish(state, name, key, table.successors, context);
    return [
      {
        ...state,
        searches: { ...state.searches, [name]: { key, path: [...path.slice(0, -1), asked], dead } },
      },
      send(nameOf(asked), { type: "Find", name, key, dead }),
      ...later("no route", timeoutMs, name),
    ];
  }

  const probe = (state: State, node: number | undefined): Next =>
    node === undefined || state.awaited.includes(node)
      ? [state]
      : [
          { ...state, awaited: [...state.awaited, node] },
          send(nameOf(node), { type: "GetNeighbors" }),
          ...later("no answer", timeoutMs, nameOf(node)),
        ];

  return defineProtocol<State, Message, Timer>({
    name: "Chord",
    assumes: { ...crashesOnly, ...noLoss, ...roundTripWithin(timeoutMs) },

    init({ self, cluster }) {
      requireRanges("chord", { "a node's position": [idOf(self), position] });
      const members = cluster
        .filter((node) => !joins[node])
        .map(idOf)
        .sort((a, b) => a - b);
      const table = joins[self]
        ? { successors: [], fingers: Array.from({ length: bits }, () => null), predecessor: null }
        : stableTable(members, idOf(self), bits, listLength);
      return [
        { ...table, awaited: [], searches: {}, found: [] },
        ...(joins[self] ? later("join", joins[self].atMs) : upkeep),
        ...lookups.flatMap(({ atMs, from }, i) => (from === self ? later("lookup", atMs, String(i)) : [])),
      ];
    },

    onTimer: {
      lookup: (state, context) =>
        search(
          state,
          `lookup ${context.key}`,
          { key: lookups[Number(context.key)]!.key, path: [], dead: [] },
          context,
        ),
      join: (state, context) =>
        search(
          state,
          "join",
          { key: idOf(context.self), path: [idOf(joins[context.self]!.via)], dead: [] },
          context,
        ),
      stabilize: (state) => [...probe(state, state.successors[0]), ...later("stabilize", stabilizeMs)],
      "fix finger"(state, context) {
        const i = Number(context.key);
        const key = fingerStart(idOf(context.self), i, bits);
        return [
          ...search(state, `finger ${i}`, { key, path: [], dead: [] }, context),
          ...later("fix finger", fixFingersMs, String((i + 1) % bits)),
        ];
      },
      "no answer"(state, { key }) {
        const dead = idOf(String(key));
        const next = {
          ...state,
          ...without(state, [dead]),
          awaited: state.awaited.filter((id) => id !== dead),
        };
        return dead === state.successors[0] ? probe(next, next.successors[0]) : [next];
      },
      "no route"(state, context) {
        const name = String(context.key);
        const open = state.searches[name];
        if (!open) return [state];
        const back = { ...open, path: open.path.slice(0, -1), dead: [...open.dead, open.path.at(-1)!] };
        return search(state, name, back, context);
      },
    },

    onMessage: {
      Find(state, { name, key, dead }, { self, from }) {
        const table = without(state, dead);
        const node = closestPreceding(table, idOf(self), key);
        return node === idOf(self)
          ? [state, send(from, { type: "Owner", name, successors: table.successors })]
          : [state, send(from, { type: "Closer", name, node })];
      },
      Closer(state, { name, node }, context) {
        const open = state.searches[name];
        if (!open || open.path.at(-1) !== idOf(context.from)) return [state];
        return search(state, name, { ...open, path: [...open.path, node] }, context);
      },
      Owner(state, { name, successors }, context) {
        const open = state.searches[name];
        return open
          ? [...finish(state, name, open.key, successors, context), cancelTimer("no route", name)]
          : [state];
      },
      GetNeighbors: (state, _, { from }) => [
        state,
        send(from, { type: "Neighbors", predecessor: state.predecessor, successors: state.successors }),
      ],
      Neighbors(state, { predecessor, successors }, { self, from }) {
        const id = idOf(self);
        const sender = idOf(from);
        const current = state.successors[0] ?? sender;
        const heard = { ...state, awaited: state.awaited.filter((other) => other !== sender) };
        if (sender !== current && !isBetween(id, sender, current))
          return [heard, cancelTimer("no answer", from)];
        const next = { ...heard, successors: [...new Set([sender, ...successors])].slice(0, listLength) };
        const closer = predecessor !== null && isBetween(id, predecessor, sender) ? predecessor : undefined;
        return [...probe(next, closer), cancelTimer("no answer", from), send(from, { type: "Notify" })];
      },
      Notify(state, _, { self, from }) {
        const { predecessor } = state;
        if (predecessor === null || isBetween(predecessor, idOf(from), idOf(self)))
          return [{ ...state, predecessor: idOf(from) }];
        return predecessor === idOf(from) ? [state] : probe(state, predecessor);
      },
    },

    view: ({ predecessor, successors, fingers, found }) => ({
      predecessor,
      successors,
      fingers: [...new Set(fingers.filter((id) => id !== null))],
      found:
        found.length > 0 ? found.slice(-3).map(({ key, owner }) => `${key} at ${nameOf(owner)}`) : undefined,
    }),
    label(message) {
      if (message.type === "Find") return `Find(${message.key})`;
      if (message.type === "Closer") return `Closer(${message.node})`;
      if (message.type === "Owner") return `Owner(${message.successors[0] ?? "unknown"})`;
      return message.type === "Neighbors"
        ? `Neighbors(pred. ${message.predecessor ?? "none"})`
        : message.type;
    },
  });
}
