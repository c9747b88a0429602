/**
 * Bracha's reliable broadcast: all correct nodes deliver the same value or none does, even if f of n > 3f nodes lie, the sender
 * included. It is asynchronous and needs no signatures. Bracha, "Asynchronous Byzantine agreement protocols", Information and
 * Computation 75(2), 1987.
 * A node echoes the first value that it gets from the sender. More than (n + f) / 2 echoes of one value make it ready, and only
 * one value can get that many. Of f + 1 ready nodes at least one is correct, so other nodes join them. Of 2f + 1 at least f + 1
 * are correct, and these make all other correct nodes ready.
 * Left out: several broadcasts, and so an id for each. A node's own echo and ready count at once, without a message.
 */
import { type Context, defineProtocol, effects, type NodeId, type NodeView } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { intactData, noLoss, noRestarts, resilience } from "../shared/assumptions.ts";

export type Message =
  | { readonly type: "Initial"; readonly value: number }
  | { readonly type: "Echo"; readonly value: number }
  | { readonly type: "Ready"; readonly value: number };

/** The nodes that sent a message, by value; sorted. */
type Senders = Readonly<Record<string, readonly NodeId[]>>;

export type State = {
  readonly echoed: number | null; //      the value that this node echoed
  readonly ready: number | null; //       the value that this node is ready to deliver
  readonly delivered: number | null; //   the value that this node delivered
  readonly echoes: Senders; //             the nodes that sent Echo, by value
  readonly readies: Senders; //            the nodes that sent Ready, by value
};

export type Options = {
  /** How many nodes may be Byzantine. */
  readonly f: number;
  readonly sender?: NodeId;
  readonly value?: number;
};

/** How many messages a node needs to act, and whose Initial it accepts. Mutants break these rules. */
export type Rules = {
  readonly echoes: (n: number, f: number) => number;
  readonly readiesToJoin: (f: number) => number;
  readonly readiesToDeliver: (f: number) => number;
  readonly mayBegin: (from: NodeId, sender: NodeId) => boolean;
};

export const brachaRules: Rules = {
  echoes: (n, f) => Math.floor((n + f) / 2) + 1,
  readiesToJoin: (f) => f + 1,
  readiesToDeliver: (f) => 2 * f + 1,
  mayBegin: (from, sender) => from === sender,
};

const { broadcast } = effects<Message>();

const add = (senders: Senders, value: number, from: NodeId): Senders => {
  const before = senders[value] ?? [];
  return before.includes(from) ? senders : { ...senders, [value]: [...before, from].sort() };
};

/** The value that at least `count` nodes sent, if there is one. */
function valueFrom(senders: Senders, count: number): number | null {
  const found = Object.entries(senders).find(([, nodes]) => nodes.length >= count);
  return found ? Number(found[0]) : null;
}

export const agreement = "agreement: no two correct nodes deliver different values";
export const integrity = "integrity: if the sender is correct, nothing but its value is delivered";
export const validity = "validity: if the sender is correct, all correct nodes deliver its value";
export const totality =
  "totality: once all that correct nodes have sent has arrived, all of them have delivered or none has";

type Nodes = readonly NodeView<State>[];
const isDelivered = ({ state }: NodeView<State>): boolean => state.delivered !== null;
const hears = (senders: Senders, value: number | null, id: NodeId): boolean =>
  value === null || (senders[value] ?? []).includes(id);

/** Whether every echo and ready of a correct node has reached all other correct nodes. */
const isQuiet = (nodes: Nodes): boolean =>
  nodes.every(({ state: { echoes, readies } }) =>
    nodes.every(({ id, state }) => hears(echoes, state.echoed, id) && hears(readies, state.ready, id)),
  );

/**
 * Bracha's broadcast, which tolerates f Byzantine nodes among more than 3f.
 *
 * @example
 * simulate(brachaBroadcast({ f: 1 }), {
 *   nodes: 4,
 *   model: systemModel({ timing: asynchronous() }),
 * });
 */
export const brachaBroadcast = (options: Options, rules: Rules = brachaRules) => {
  checkRules("brachaBroadcast", rules, brachaRules);
  const {
    f,
    sender = "A",
    value = 7,
  } = checkedOptions("brachaBroadcast", options, { f: "number", sender: "text", value: "any" }, ["f"]);
  /** Becomes ready and delivers once enough nodes have sent a message for the same value. */
  function advance(state: State, { self, peers, cluster }: Context) {
    const { echoes, readies } = state;
    const cause =
      valueFrom(echoes, rules.echoes(cluster.length, f)) ?? valueFrom(readies, rules.readiesToJoin(f));
    const joins = state.ready === null && cause !== null;
    const after = joins ? { ...state, ready: cause, readies: add(readies, cause, self) } : state;
    const delivered = after.delivered ?? valueFrom(after.readies, rules.readiesToDeliver(f));
    const said = joins ? broadcast(peers, { type: "Ready", value: cause }) : [];
    return [{ ...after, delivered }, ...said] as const;
  }

  /** Echoes the first value from the sender. */
  function echo(state: State, told: number, context: Context) {
    if (state.echoed !== null) return [state] as const;
    const echoes = add(state.echoes, told, context.self);
    const [after, ...ready] = advance({ ...state, echoed: told, echoes }, context);
    return [after, ...broadcast(context.peers, { type: "Echo", value: told }), ...ready] as const;
  }

  return defineProtocol<State, Message>({
    name: "Bracha's broadcast",
    view: ({ echoed, ready, delivered }) => ({
      echoed,
      "ready for": ready,
      delivered: { decided: delivered },
    }),
    label: ({ type, value }) => `${type} ${value}`,
    assumes: { ...intactData, ...noRestarts, ...noLoss, ...resilience(f, 3) },

    init(context) {
      const silent: State = { echoed: null, ready: null, delivered: null, echoes: {}, readies: {} };
      if (context.self !== sender) return [silent];
      const [state, ...echoes] = echo(silent, value, context);
      return [state, ...broadcast(context.peers, { type: "Initial", value }), ...echoes];
    },

    onMessage: {
      Initial: (state, message, context) =>
        rules.mayBegin(context.from, sender) ? echo(state, message.value, context) : [state],
      Echo: (state, message, context) =>
        advance({ ...state, echoes: add(state.echoes, message.value, context.from) }, context),
      Ready: (state, message, context) =>
        advance({ ...state, readies: add(state.readies, message.value, context.from) }, context),
    },

    onTimer: {},

    always: {
      [agreement]: (nodes) =>
        new Set(nodes.filter(isDelivered).map(({ state }) => state.delivered)).size <= 1,
      [integrity]: (nodes) =>
        !nodes.some(({ id }) => id === sender) ||
        nodes.every(({ state: { delivered } }) => delivered === null || delivered === value),
      [totality]: (nodes) => !isQuiet(nodes) || new Set(nodes.map(isDelivered)).size <= 1,
    },

    onStep: {
      "what is delivered, echoed and ready stays so": (before, _event, after) =>
        (["delivered", "echoed", "ready"] as const).every(
          (what) => before[what] === null || before[what] === after[what],
        ),
    },

    eventually: {
      [validity]: {
        withinMs: 24 * 3_600_000, // a day: by default the model delivers every message within an hour
        holds: (nodes) =>
          !nodes.some(({ id, up }) => id === sender && up) ||
          nodes.every((node) => !node.up || isDelivered(node)),
      },
    },

    explain: {
      [agreement](nodes, { node, state }) {
        const other = nodes.filter(isDelivered).find(({ id }) => id !== node)!;
        return `${node} delivers ${state.delivered}, but ${other.id} has delivered ${other.state.delivered}.`;
      },
      [integrity]: (_, { node, state }) =>
        `${node} delivers ${state.delivered}, although the honest sender ${sender} has sent ${value}.`,
      [totality](nodes) {
        const { id, state } = nodes.find(isDelivered)!;
        const waiting = nodes.find((node) => !isDelivered(node))!;
        return `${id} has delivered ${state.delivered}, but ${waiting.id} has not, even with every Echo and Ready that the correct nodes have sent.`;
      },
      [validity](nodes) {
        const { id, state } = nodes.find((node) => node.up && !isDelivered(node))!;
        const reason =
          state.ready === null
            ? `echoes from ${state.echoes[value]?.length ?? 0} of the nodes do not make it ready`
            : `it still waits when ${state.readies[value]?.length ?? 0} of the nodes are ready`;
        return `The sender is honest, but ${id} never delivers its value: ${reason}.`;
      },
    },

    sometimes: {
      "some have delivered, and others not yet": (nodes) => new Set(nodes.map(isDelivered)).size > 1,
      "correct nodes have echoed different values": (nodes) =>
        new Set(nodes.map(({ state }) => state.echoed).filter((echoed) => echoed !== null)).size > 1,
      "a node is ready for a value that it has not echoed": (nodes) =>
        nodes.some(({ state: { ready, echoed } }) => ready !== null && ready !== echoed),
    },
  });
};
