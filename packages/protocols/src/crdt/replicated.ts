/**
 * A set with a copy at every node. A node changes its own copy at once, without asking the others. From time to time
 * each node sends its state to a random peer, which merges it with its own (state-based replication: Shapiro et al.,
 * "Conflict-free replicated data types", SSS 2011). Nodes that have seen the same updates are in the same state, even
 * if messages were lost, duplicated or reordered: this is strong eventual consistency.
 * Clients add, remove and read at any node: { f: "add", element }, { f: "remove", element }, { f: "read" }. An update
 * must be on disk before any message mentions it. A node that forgot an update would use its tag again.
 */
import { type Context, defineProtocol, effects, type NodeId, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { cached } from "../shared/cached.ts";
import { benignFaults } from "../shared/assumptions.ts";
import { isSubset, union } from "./grow-only-set.ts";

/** A data type whose states merge. `tag` is a text that no other update has. */
export type Replicated<Copy> = {
  readonly name: string;
  readonly empty: Copy;
  add(copy: Copy, element: string, tag: string): Copy;
  /** Null if the type does not support removal. */
  readonly remove: ((copy: Copy, element: string) => Copy) | null;
  /** The least copy that contains both. */
  merge(a: Copy, b: Copy): Copy;
  /** Whether `b` contains everything that `a` has. */
  isWithin(a: Copy, b: Copy): boolean;
  elements(copy: Copy): readonly string[];
};

export type Operation = { readonly f: "add" | "remove" | "read"; readonly element?: string };

export type Message<Copy> = {
  readonly type: "Copy";
  readonly copy: Copy;
  readonly updates: readonly string[];
};

export type State<Copy> = {
  readonly copy: Copy; //                       the node's copy of the set
  readonly made: number; //                     the number of updates made at this node
  readonly updates: readonly string[]; //       the tags of all updates in the copy, sorted; only the properties use them
  readonly left: number; //                     how many more times it will send its copy
};

export type Options = { readonly everyMs: number; readonly exchanges: number };

type Nodes<Copy> = readonly NodeView<State<Copy>>[];

const serialize = (value: object) => JSON.stringify(value);
const cachedText = cached(serialize);
const textOf = (value: unknown) =>
  typeof value === "object" && value !== null ? cachedText(value) : JSON.stringify(value);

/** Whether two values have the same JSON. Copies are sorted, so equal copies do. */
const isSame = (a: unknown, b: unknown): boolean => a === b || textOf(a) === textOf(b);

/** The element that a client's request adds, or null for other requests. */
function addedBy(request: unknown): string | null {
  const { f, element = "" } = (request as { readonly operation: Operation }).operation;
  return f === "add" ? element : null;
}

export const convergence = "convergence: whoever has heard of the same updates is in the same state";
export const readsOwnWrites = "an add shows at once where it was made";
export const kept = "what was heard of stays, as long as the node runs";

/**
 * A protocol in which every node has a copy of a replicated type, and the nodes merge their copies.
 *
 * @example
 * simulate(replicated(observedRemoveSet, { exchanges: 2 }), {
 *   nodes: 2,
 *   model: systemModel({ timing: asynchronous() }),
 *   workload: closedLoop({ clients: 2, operations: 1, mix: [{ operation: { f: "add", element: "milk" } }] }),
 * });
 */
export function replicated<Copy>(type: Replicated<Copy>, options: Partial<Options> = {}) {
  checkedOptions("replicated", type, {
    name: "text",
    empty: "object",
    add: "function",
    remove: "function",
    merge: "function",
    isWithin: "function",
    elements: "function",
  });
  const { everyMs = 50, exchanges = 20 } = checkedOptions("replicated", options, {
    everyMs: "number",
    exchanges: "number",
  });
  const { send, setTimer, choose, sync, reply, refuse } = effects<Message<Copy>, "exchange">();
  const exchange = setTimer("exchange", { exponentialMs: everyMs });

  /** The state after an update with a new tag. Null if the type does not support the update. */
  const updated = (state: State<Copy>, { f, element = "" }: Operation, { self }: Context) => {
    const tag = `${self}${state.made + 1}`;
    const copy = f === "add" ? type.add(state.copy, element, tag) : type.remove?.(state.copy, element);
    if (copy === undefined) return null;
    return { ...state, copy, made: state.made + 1, updates: [...state.updates, tag].sort() };
  };

  return defineProtocol<State<Copy>, Message<Copy>, "exchange">({
    name: type.name,
    assumes: benignFaults,

    init: () => [
      { copy: type.empty, made: 0, updates: [], left: exchanges },
      ...(exchanges > 0 ? [exchange] : []),
    ],

    onTimer: {
      exchange: (state, { peers }) => [
        { ...state, left: state.left - 1 },
        ...(peers.length > 0 ? [choose("partner", peers)] : []),
        ...(state.left > 1 ? [exchange] : []),
      ],
    },

    onChoice: {
      partner: (state, partner: NodeId) => [
        state,
        sync(),
        send(partner, { type: "Copy", copy: state.copy, updates: state.updates }),
      ],
    },

    onMessage: {
      Copy: (state, { copy, updates }) => [
        {
          ...state,
          copy: type.merge(state.copy, copy),
          updates: union(state.updates, updates),
        },
      ],
    },

    onRequest(state, { id, operation }, context) {
      const asked = operation as Operation;
      if (asked.f === "read") return [state, reply(id, type.elements(state.copy))];
      const next = updated(state, asked, context);
      return next === null
        ? [state, refuse(id, `nothing can be removed from a ${type.name}`)]
        : [next, sync(), reply(id, asked.element ?? "")];
    },

    durable: (state) => state,
    onRestart: (kept: State<Copy>) => [kept, ...(kept.left > 0 ? [exchange] : [])],

    view: ({ copy, updates }) => ({ elements: type.elements(copy), updates }),
    label: ({ copy }) => `Copy(${type.elements(copy).join(", ") || "empty"})`,

    always: {
      [convergence]: (nodes: Nodes<Copy>) =>
        nodes.every((a, i) =>
          nodes
            .slice(i + 1)
            .every((b) => !isSame(a.state.updates, b.state.updates) || isSame(a.state.copy, b.state.copy)),
        ),
    },

    onStep: {
      // A crash loses updates that no other node or client has seen.
      [kept]: (before, { kind }, after) =>
        kind === "restart" ||
        (type.isWithin(before.copy, after.copy) && isSubset(before.updates, after.updates)),
      [readsOwnWrites]: (before, { cause }, after) => {
        const added = after.made > before.made ? addedBy(cause) : null;
        return added === null || type.elements(after.copy).includes(added);
      },
    },

    sometimes: {
      "copies differ": (nodes: Nodes<Copy>) =>
        nodes.some(({ state }) => !isSame(state.copy, nodes[0]!.state.copy)),
      "all have the same, and it is not empty": (nodes: Nodes<Copy>) =>
        nodes.every(({ state }) => isSame(state.copy, nodes[0]!.state.copy)) &&
        type.elements(nodes[0]!.state.copy).length > 0,
    },
  });
}
