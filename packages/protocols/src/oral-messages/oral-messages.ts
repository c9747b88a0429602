/**
 * OM(m): a commander and his lieutenants agree on an order although up to m of them are traitors, in a synchronous
 * system of n > 3m generals without signatures. Each lieutenant passes on what he heard, and then what others said they
 * heard, for m rounds. Then majorities are taken, from the innermost reports to the outermost. With n <= 3m, no
 * algorithm can do this (§2).
 * Paper: Lamport, Shostak & Pease, "The Byzantine generals problem", TOPLAS 4(3), 1982, §3.
 * Left out: generals that are not all connected (§5).
 * Departures: the paper's recursion is unrolled into rounds. Round r carries the values of OM(m - r + 1), and each
 * value has the path of generals through whom it came. A general that restarts counts as a traitor.
 */
import { type Inbox, inRounds, type NodeId, type NodeView, type RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { intactData, lifetimeFaultLimit, noLoss, resilience } from "../shared/assumptions.ts";
import { timelyRounds } from "../shared/timing-assumptions.ts";
import { faultyAfterCrash } from "../shared/faulty-after-crash.ts";
import { oralMessagesOptions } from "./option-rules.ts";

export type Order = "attack" | "retreat";

/** "The generals on the path passed this order on, and so do I." The sender himself is not on the path. */
export type Content = { readonly path: readonly NodeId[]; readonly value: Order };

export type State = {
  /**
   * The order heard through each path of generals. A key consists of their names, the commander first, with spaces
   * between.
   */
  readonly heard: Readonly<Record<string, Order>>;
  readonly decision: Order | null; //       the commander decides his own order
};

export type Options = {
  /** The maximum number of traitors. */
  readonly m: number;
  /** The order of a loyal commander. */
  readonly order: Order;
  readonly commander?: NodeId;
  readonly roundMs?: number;
};

const keyOf = (path: readonly NodeId[]): string => path.join(" ");

/** The order that counts if a general sends nothing. By assumption A3, his silence can be detected. */
const silence: Order = "retreat";

/** The order of more than half of the generals; otherwise "retreat". */
export const majority = (values: readonly Order[]): Order =>
  2 * values.filter((value) => value === "attack").length > values.length ? "attack" : "retreat";

/** All paths of this length by which the order can reach `self`, the commander first. */
function pathsTo(self: NodeId, commander: NodeId, cluster: readonly NodeId[], length: number): NodeId[][] {
  if (length === 0) return [[]];
  const first = self === commander ? [] : [[commander]];
  const longer = (paths: NodeId[][]) =>
    paths.flatMap((path) =>
      cluster.filter((node) => node !== self && !path.includes(node)).map((node) => [...path, node]),
    );
  return Array.from({ length: length - 1 }).reduce<NodeId[][]>(longer, first);
}

/**
 * The value that a lieutenant assigns to a path: the majority of what he heard himself and of the values he assigns to
 * the others' reports of it.
 */
function valueOn(path: readonly NodeId[], { heard }: State, m: number, others: readonly NodeId[]): Order {
  const direct = heard[keyOf(path)] ?? silence;
  if (path.length > m) return direct;
  const reporters = others.filter((node) => !path.includes(node));
  const reports = reporters.map((node) => valueOn([...path, node], { heard, decision: null }, m, others));
  return majority([direct, ...reports]);
}

/**
 * A report counts only in the round in which it is due, if it does not come through `self`, and only the first copy.
 */
function listen(state: State, inbox: Inbox<Content>, round: number, self: NodeId, commander: NodeId): State {
  const heard = { ...state.heard };
  for (const { from, content } of inbox) {
    const path = [...content.path, from];
    const isDue = path.length === round && path[0] === commander && new Set([...path, self]).size > round;
    if (isDue) heard[keyOf(path)] ??= content.value;
  }
  return { ...state, heard };
}

export const ic1 = "IC1: all loyal lieutenants obey the same order";
export const ic2 = "IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends";

export const oralMessagesRounds = (options: Options): RoundAlgorithm<State, Content> => {
  const { m, order, commander = "A" } = checkedOptions("oralMessagesRounds", options, oralMessagesOptions);
  return {
    name: `OM(${m})`,
    view: ({ inner: { heard, decision } }, { self }) =>
      self === commander
        ? { role: "commander", order }
        : { heard: Object.values(heard), decision: { decided: decision } },
    label: ({ content: { path, value } }) => [...path.toReversed(), value].join(" said "),
    rounds: m + 1,

    init: ({ self }) => ({ heard: {}, decision: self === commander ? order : null }),

    send({ heard }, round, { self, cluster, peers }) {
      if ((self === commander) !== (round === 1)) return [];
      return pathsTo(self, commander, cluster, round - 1).flatMap((path) => {
        const value = round === 1 ? order : (heard[keyOf(path)] ?? silence);
        return peers.filter((to) => !path.includes(to)).map((to) => ({ to, content: { path, value } }));
      });
    },

    receive(state, inbox, round, { self, peers }) {
      if (self === commander) return state;
      const next = listen(state, inbox, round, self, commander);
      return round > m ? { ...next, decision: valueOn([commander], next, m, peers) } : next;
    },

    always: {
      [ic1]: (nodes) => new Set(decisionsOf(nodes, commander)).size <= 1,
      [ic2]: (nodes) =>
        !nodes.some(({ id, up }) => id === commander && up) ||
        decisionsOf(nodes, commander).every((decision) => decision === order),
    },

    sometimes: {
      "a loyal lieutenant hears both orders": (nodes) =>
        nodes.some(({ state }) => new Set(Object.values(state.inner.heard)).size > 1),
      "all loyal lieutenants decide": (nodes) => nodes.every(({ state }) => state.inner.decision !== null),
    },
  };
};

const decisionsOf = (
  nodes: readonly NodeView<{ readonly inner: State }>[],
  commander: NodeId,
): readonly Order[] =>
  nodes
    .filter(({ id }) => id !== commander)
    .map(({ state }) => state.inner.decision)
    .filter((decision) => decision !== null);

/**
 * OM(m) as a protocol, with rounds of `roundMs`.
 *
 * @example
 * simulate(oralMessages({ m: 1, order: "attack" }), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 * });
 */
export const oralMessages = (given: Options) => {
  const { roundMs = 100, ...options } = checkedOptions("oralMessages", given, oralMessagesOptions, ["m"]);
  const algorithm = oralMessagesRounds(options);
  const eventually = {
    "every loyal general decides": {
      withinMs: (algorithm.rounds + 1) * roundMs,
      holds: (nodes: readonly NodeView<{ readonly inner: State }>[]) =>
        nodes.every(({ up, state }) => !up || state.inner.decision !== null),
    },
  };
  const assumes = {
    ...intactData,
    ...noLoss,
    ...resilience(options.m, 3),
    ...lifetimeFaultLimit(options.m),
    ...timelyRounds(roundMs, algorithm.rounds),
  };
  return faultyAfterCrash(inRounds({ ...algorithm, eventually, assumes }, { roundMs }));
};
