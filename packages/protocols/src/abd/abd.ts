/**
 * ABD: a linearizable register that all nodes share, in an asynchronous system of n > 2f nodes of which f crash. It needs
 * no consensus. Attiya, Bar-Noy & Dolev, "Sharing memory robustly in message-passing systems", JACM 42(1), 1995; with
 * many writers as in Lynch & Shvartsman, "Robust emulation of shared memory using dynamic quorum-acknowledged
 * broadcasts", FTCS 1997.
 * Every value has a tag. A read asks a majority for the newest value and writes it back to a majority before it returns, so
 * no later read finds an older one. A write chooses a newer tag and stores its value at a majority.
 * Left out: bounded tags, lost messages, nodes that recover or join later, and clients that repeat a write at another node
 * (it would happen twice).
 * Departs from the paper: a node handles its own messages at once.
 */
import { type Context, defineProtocol, effects, isMajority, type NodeId } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { correctMajority, crashesOnly, noLoss } from "../shared/assumptions.ts";
import { propertiesOf } from "./properties.ts";
import { isNewer, oldest, type Tag } from "./tag.ts";

export type Value = number | string | null;

export type Message =
  | { readonly type: "Query"; readonly id: string }
  | { readonly type: "Newest"; readonly id: string; readonly tag: Tag; readonly value: Value }
  | { readonly type: "Store"; readonly id: string; readonly tag: Tag; readonly value: Value }
  | { readonly type: "Stored"; readonly id: string };

/** An operation in progress at the node that received the request. */
export type Pending = {
  readonly f: "read" | "write";
  readonly phase: "query" | "store"; //     each phase needs answers from a majority
  readonly answered: readonly NodeId[]; //  the nodes that have answered in this phase, sorted
  readonly tag: Tag; //                     the newest tag found; in the second phase, the tag to store
  readonly value: Value; //                 its value; a write knows its value from the start
};

export type Ended = { readonly id: string; readonly f: Pending["f"]; readonly tag: Tag };

export type State = {
  readonly tag: Tag; //                                       the newest tag that this node has stored
  readonly value: Value; //                                   its value
  readonly pending: Readonly<Record<string, Pending>>; //     by the id of the request
  readonly ended: Ended | null; //                            the last operation that ended at this node
  readonly received?: readonly string[]; //                   with `ignoresCopies`: the ids of all requests so far, sorted
};

export type Operation = { readonly f: "read" } | { readonly f: "write"; readonly value: Value };

export type Options = {
  /**
   * The only node that accepts writes. It knows the newest tag, so it skips the query. Without it, all nodes write and
   * query.
   */
  readonly writer?: NodeId | null;
  /**
   * Whether a read writes back the value it found. Without this, a read can return a new value and a later read an old
   * one.
   */
  readonly writesBack?: boolean;
  /**
   * Whether a node remembers the requests that it has received, and ignores copies of them. Without this, a write happens
   * again if its request arrives twice.
   */
  readonly ignoresCopies?: boolean;
};

/** The rules that mutants change. */
export type Rules = {
  readonly isEnough: (answered: readonly NodeId[], cluster: readonly NodeId[]) => boolean;
  readonly isNewer: (offered: Tag, known: Tag) => boolean;
  readonly isStored: (offered: Tag, known: Tag) => boolean;
  readonly asksBeforeWriting: boolean;
  readonly tagsNameTheirWriter: boolean;
};

export const standardRules: Rules = {
  isEnough: isMajority,
  isNewer,
  isStored: isNewer,
  asksBeforeWriting: true,
  tagsNameTheirWriter: true,
};

const { broadcast, send, reply, refuse } = effects<Message>();

const withPending = (state: State, id: string, pending: Pending): State => ({
  ...state,
  pending: { ...state.pending, [id]: pending },
});

/**
 * The ABD register. Clients send `{ f: "read" }` and `{ f: "write", value }` to any node.
 *
 * @example
 * simulate(abd(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   workload: readersAndWriters({ writers: 1, readers: 1 }),
 * });
 */
export const abd = (options: Options = {}, rules: Rules = standardRules) => {
  checkRules("abd", rules, standardRules);
  const {
    writer = null,
    writesBack = true,
    ignoresCopies = false,
  } = checkedOptions("abd", options, { writer: "text", writesBack: "flag", ignoresCopies: "flag" });
  /** Stores the value if it is newer than the node's own. */
  const store = (state: State, tag: Tag, value: Value): State =>
    rules.isStored(tag, state.tag) ? { ...state, tag, value } : state;

  function beginQuery(state: State, id: string, pending: Pending, context: Context): Step {
    const asked: Pending = { ...pending, phase: "query", answered: [context.self] };
    const next = withPending(state, id, asked);
    return rules.isEnough(asked.answered, context.cluster)
      ? endQuery(next, id, asked, context)
      : [next, ...broadcast(context.peers, { type: "Query", id })];
  }

  function endQuery(state: State, id: string, pending: Pending, context: Context): Step {
    if (pending.f === "write")
      return beginStore(state, id, { ...pending, tag: nextTag(state, pending, context) }, context);
    return writesBack ? beginStore(state, id, pending, context) : end(state, id, pending);
  }

  /** Newer than every tag that the query found, and than any write that this node has started since. */
  const nextTag = (state: State, { tag }: Pending, { self }: Context): Tag => ({
    number: Math.max(tag.number, state.tag.number) + 1,
    writer: rules.tagsNameTheirWriter ? self : "",
  });

  function beginStore(state: State, id: string, pending: Pending, context: Context): Step {
    const { tag, value } = pending;
    const stored: Pending = { ...pending, phase: "store", answered: [context.self] };
    const next = withPending(store(state, tag, value), id, stored);
    return rules.isEnough(stored.answered, context.cluster)
      ? end(next, id, stored)
      : [next, ...broadcast(context.peers, { type: "Store", id, tag, value })];
  }

  function end(state: State, id: string, { f, tag, value }: Pending): Step {
    const { [id]: _, ...pending } = state.pending;
    return [{ ...state, pending, ended: { id, f, tag } }, reply(id, f === "read" ? value : null)];
  }

  /** Adds an answer, unless it is a duplicate. Null if the operation no longer waits for it. */
  function answered(state: State, id: string, phase: Pending["phase"], from: NodeId): Pending | null {
    const pending = state.pending[id];
    if (pending?.phase !== phase) return null;
    return { ...pending, answered: [...new Set([...pending.answered, from])].sort() };
  }

  return defineProtocol<State, Message>({
    name: writesBack ? "ABD" : "ABD without write-back",
    view: ({ value, tag }) => ({
      role: value === null ? null : `stores ${textOf(value)}`,
      copies: {
        versions: [{ key: "register", value: textOf(value), version: `tag ${tag.number}${tag.writer}` }],
      },
    }),
    label: (message) => ("value" in message ? `${message.type}(${textOf(message.value)})` : message.type),
    assumes: { ...crashesOnly, ...noLoss, ...correctMajority },

    init: () => [
      { tag: oldest, value: null, pending: {}, ended: null, ...(ignoresCopies ? { received: [] } : {}) },
    ],

    onRequest(before, { id, operation }, context) {
      if (before.received?.includes(id)) return [before];
      const state = before.received ? { ...before, received: [...before.received, id].sort() } : before;
      const asked = operation as Operation;
      const found: Pending = { f: asked.f, phase: "query", answered: [], tag: state.tag, value: state.value };
      if (asked.f === "read") return beginQuery(state, id, found, context);
      const write: Pending = { ...found, value: asked.value };
      if (writer !== null && context.self !== writer) return [state, refuse(id, `only ${writer} writes`)];
      return writer === null && rules.asksBeforeWriting
        ? beginQuery(state, id, write, context)
        : beginStore(state, id, { ...write, tag: nextTag(state, write, context) }, context);
    },

    onMessage: {
      Query: (state, { id }, { from }) => [
        state,
        send(from, { type: "Newest", id, tag: state.tag, value: state.value }),
      ],

      Newest(state, { id, tag, value }, context) {
        const pending = answered(state, id, "query", context.from);
        if (pending === null) return [state];
        const found = pending.f === "read" ? value : pending.value;
        const newer = rules.isNewer(tag, pending.tag) ? { ...pending, tag, value: found } : pending;
        return rules.isEnough(newer.answered, context.cluster)
          ? endQuery(state, id, newer, context)
          : [withPending(state, id, newer)];
      },

      Store: (state, { id, tag, value }, { from }) => [
        store(state, tag, value),
        send(from, { type: "Stored", id }),
      ],

      Stored(state, { id }, { from, cluster }) {
        const pending = answered(state, id, "store", from);
        if (pending === null) return [state];
        return rules.isEnough(pending.answered, cluster)
          ? end(state, id, pending)
          : [withPending(state, id, pending)];
      },
    },

    onTimer: {},

    ...propertiesOf({ ignoresCopies }),
  });
};

type Step = readonly [State, ...ReturnType<typeof broadcast>];

const textOf = (value: Value): string => (typeof value === "string" ? value : JSON.stringify(value));
