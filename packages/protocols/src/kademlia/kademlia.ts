/**
 * Kademlia — Maymounkov & Mazières, IPTPS 2002, §2: the XOR metric, k-buckets, parallel lookups and joins.
 * Left out: STORE (each value starts on its k closest nodes), republishing, caching, the hourly refresh of buckets,
 * and the relaxed routing table for unbalanced trees (§2.4).
 * Departures: a lookup keeps up to alpha requests in flight, and does not widen to k after a round without progress.
 * `Find` is both FIND_NODE and FIND_VALUE. A node's name contains its identifier.
 */
import {
  type Context,
  defineProtocol,
  effects,
  Mistake,
  type NodeId,
  type Step,
} from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { crashesOnly } from "../shared/assumptions.ts";
import { kademliaOptions } from "./option-rules.ts";

export type Message =
  | { readonly type: "Find"; readonly key: number; readonly wantsValue: boolean }
  | { readonly type: "Nodes"; readonly key: number; readonly nodes: readonly number[] }
  | { readonly type: "Value"; readonly key: number }
  | { readonly type: "Ping" }
  | { readonly type: "Pong" };

type Search = {
  readonly key: number;
  readonly wantsValue: boolean;
  readonly nodes: Readonly<Record<number, "new" | "asked" | "answered" | "silent">>;
};

export type State = {
  readonly contacts: readonly number[]; //  of all buckets, least recently seen first
  readonly waiting: Readonly<Record<number, number>>; //  for each pinged contact, the node that would replace it
  readonly stored: readonly number[];
  readonly searches: Readonly<Record<number, Search>>;
  readonly found: readonly number[];
};

export type Options = {
  /** The length of identifiers. Default 4. */
  readonly bits?: number;
  /** The size of a bucket, and the number of copies of a value. Default 2. */
  readonly k?: number;
  /** The number of parallel requests in a lookup. Default 3. */
  readonly alpha?: number;
  /** How long a node waits for an answer. Default 100. */
  readonly timeoutMs?: number;
  /** The nodes that store each key. */
  readonly holders?: Readonly<Record<number, readonly NodeId[]>>;
  /** The nodes that join later. Each other node has met all members, in the cluster's order from itself on. */
  readonly joins?: Readonly<Record<NodeId, { readonly atMs: number; readonly via: NodeId }>>;
  readonly lookups?: readonly { readonly atMs: number; readonly from: NodeId; readonly key: number }[];
};

type Timer = "lookup" | "join" | "refresh" | "no answer" | "no pong";
type Next = Step<State, Message, Timer>;
const { send, setTimer, cancelTimer } = effects<Message, Timer>();

export const idOf = (name: NodeId): number => parseInt(name.slice(1), 2);
export const binary = (id: number, bits: number): string => id.toString(2).padStart(bits, "0");

/** The highest bit in which two identifiers differ. */
export const bucketOf = (a: number, b: number): number => 31 - Math.clz32(a ^ b);

export const closest = (ids: readonly number[], key: number, count: number): number[] =>
  ids.toSorted((a, b) => (a ^ key) - (b ^ key)).slice(0, count);

/**
 * A Kademlia network. Name each node after its identifier in binary: "N0110".
 *
 * @example
 * simulate(kademlia({ holders: { 14: ["N1100", "N1111"] }, lookups: [{ atMs: 5, from: "N0001", key: 14 }] }), {
 *   nodes: ["N0001", "N1000", "N1010", "N1100", "N1111"],
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }) }),
 * });
 */
export function kademlia(options: Options = {}) {
  const {
    bits = 4,
    k = 2,
    alpha = 3,
    timeoutMs = 100,
    holders = {},
    joins = {},
    lookups = [],
  } = checkedOptions("kademlia", options, kademliaOptions);
  requireRanges("kademlia", { bits: [bits, whole(1, 30)], k: [k, whole(1)], alpha: [alpha, whole(1)] });
  for (const { key } of lookups) requireRanges("kademlia", { key: [key, whole(0, (1 << bits) - 1)] });
  const text = (id: number) => binary(id, bits);
  const nameOf = (id: number) => `N${text(id)}`;
  const unasked = (ids: readonly number[]) => Object.fromEntries(ids.map((id) => [id, "new" as const]));

  /** Every message updates the sender's bucket. A full bucket pings its least recently seen contact. */
  function meet([state, ...rest]: Next, { self, from }: { self: NodeId; from: NodeId }): Next {
    const id = idOf(self);
    const sender = idOf(from);
    const others = state.contacts.filter((other) => other !== sender);
    const bucket = others.filter((other) => bucketOf(id, other) === bucketOf(id, sender));
    const { [sender]: _, ...waiting } = state.waiting;
    if (bucket.length < k)
      return [{ ...state, contacts: [...others, sender], waiting }, ...rest, cancelTimer("no pong", from)];
    const oldest = bucket[0]!;
    if (oldest in waiting) return [state, ...rest];
    return [
      { ...state, waiting: { ...waiting, [oldest]: sender } },
      ...rest,
      send(nameOf(oldest), { type: "Ping" }),
      setTimer("no pong", { afterMs: timeoutMs }, nameOf(oldest)),
    ];
  }

  /** Asks more of the k closest nodes that have not timed out. The search ends when all of them have answered. */
  function advance(state: State, { key, wantsValue, nodes }: Search, { self }: Context): Next {
    const id = idOf(self);
    const known = Object.keys(nodes)
      .map(Number)
      .filter((node) => node !== id && nodes[node] !== "silent");
    const best = closest(known, key, k);
    const { [key]: _, ...searches } = state.searches;
    if (best.every((node) => nodes[node] === "answered")) {
      // A node that has looked itself up fills the buckets beyond its closest neighbor.
      const nearest = key === id && !wantsValue && best.length > 0 ? bucketOf(id, best[0]!) : bits;
      const beyond = Array.from({ length: bits }, (_, i) => id ^ (1 << i)).slice(nearest + 1);
      return [
        { ...state, searches },
        ...beyond.map((far) => setTimer("refresh", { afterMs: 1 }, String(far))),
      ];
    }
    const free = alpha - known.filter((node) => nodes[node] === "asked").length;
    const next = best.filter((node) => nodes[node] === "new").slice(0, free);
    const asked = Object.fromEntries(next.map((node) => [node, "asked" as const]));
    return [
      { ...state, searches: { ...searches, [key]: { key, wantsValue, nodes: { ...nodes, ...asked } } } },
      ...next.flatMap((node) => [
        send(nameOf(node), { type: "Find", key, wantsValue }),
        setTimer("no answer", { afterMs: timeoutMs }, `${nameOf(node)} ${key}`),
      ]),
    ];
  }

  const start = (state: State, key: number, wantsValue: boolean, context: Context): Next =>
    wantsValue && state.stored.includes(key)
      ? [{ ...state, found: [...state.found, key] }]
      : advance(state, { key, wantsValue, nodes: unasked(state.contacts) }, context);

  return defineProtocol<State, Message, Timer>({
    name: "Kademlia",
    assumes: crashesOnly,

    init({ self, cluster }) {
      const id = idOf(self);
      const place = cluster.indexOf(self);
      const join = joins[self];
      if (!/^N[01]+$/.test(self) || self.length !== bits + 1)
        throw new Mistake(
          `Kademlia cannot read the name "${self}": write N and ${bits} bits, like "${nameOf(1)}".`,
        );
      const met = join
        ? [join.via]
        : [...cluster.slice(place + 1), ...cluster.slice(0, place)].filter((node) => !joins[node]);
      const sizes = Array.from({ length: bits }, () => 0);
      const contacts = met.map(idOf).filter((other) => sizes[bucketOf(id, other)]!++ < k);
      const stored = Object.keys(holders)
        .map(Number)
        .filter((key) => holders[key]!.includes(self));
      return [
        { contacts, waiting: {}, stored, searches: {}, found: [] },
        ...(join ? [setTimer("join", { afterMs: join.atMs })] : []),
        ...lookups.flatMap(({ atMs, from }, i) =>
          from === self ? [setTimer("lookup", { afterMs: atMs }, String(i))] : [],
        ),
      ];
    },

    onTimer: {
      lookup: (state, context) => start(state, lookups[Number(context.key)]!.key, true, context),
      join: (state, context) => start(state, idOf(context.self), false, context),
      refresh: (state, context) => start(state, Number(context.key), false, context),
      "no answer"(state, context) {
        const [node, key] = String(context.key).split(" ");
        const open = state.searches[Number(key)];
        return open
          ? advance(state, { ...open, nodes: { ...open.nodes, [idOf(node!)]: "silent" } }, context)
          : [state];
      },
      "no pong"(state, { key }) {
        const dead = idOf(String(key));
        const { [dead]: newcomer, ...waiting } = state.waiting;
        return [{ ...state, waiting, contacts: [...state.contacts.filter((id) => id !== dead), newcomer!] }];
      },
    },

    onMessage: {
      Find(state, { key, wantsValue }, context) {
        const nodes = closest(
          state.contacts.filter((id) => id !== idOf(context.from)),
          key,
          k,
        );
        const hasValue = wantsValue && state.stored.includes(key);
        return meet(
          [state, send(context.from, hasValue ? { type: "Value", key } : { type: "Nodes", key, nodes })],
          context,
        );
      },
      Nodes(state, { key, nodes: told }, context) {
        const open = state.searches[key];
        const nodes = { ...unasked(told), ...open?.nodes, [idOf(context.from)]: "answered" as const };
        const step: Next = open ? advance(state, { ...open, nodes }, context) : [state];
        return meet([...step, cancelTimer("no answer", `${context.from} ${key}`)], context);
      },
      Value(state, { key }, context) {
        const { [key]: open, ...searches } = state.searches;
        const next = open ? { ...state, searches, found: [...state.found, key] } : state;
        return meet([next, cancelTimer("no answer", `${context.from} ${key}`)], context);
      },
      Ping: (state, _, context) => meet([state, send(context.from, { type: "Pong" })], context),
      Pong: (state, _, context) => meet([state], context),
    },

    view: ({ contacts, stored, found }) => ({
      ...(found.length > 0 && { role: `found ${text(found.at(-1)!)}` }),
      contacts: contacts.map(text),
      stores: stored.length > 0 ? stored.map(text) : undefined,
    }),
    label(message) {
      if (message.type === "Nodes") return `Nodes(${message.nodes.map(text).join(", ")})`;
      return message.type === "Find" ? `Find(${text(message.key)})` : message.type;
    },
  });
}
