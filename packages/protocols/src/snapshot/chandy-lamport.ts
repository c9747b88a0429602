/**
 * A snapshot of a running system — Chandy & Lamport, "Distributed snapshots: determining global states of distributed systems",
 * ACM TOCS 3(1), 1985, §3. Nodes send tokens to one another. The first node records its state and sends a marker on every
 * channel; each node does the same at its first marker. Messages that a node receives on a channel after its own recording and
 * before that channel's marker were in transit, and are recorded as the channel's state. The system may never have been in the
 * recorded global state, but it could have been: that state is reachable from the state in which the snapshot began, and the
 * state in which it ended is reachable from it. Channels must be FIFO.
 * Left out: collecting the parts in one place, and several snapshots that overlap.
 */
import { type Context, defineProtocol, effects, type NodeId, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { connections, crashesOnly, noCrashes } from "../shared/assumptions.ts";
import { chandyLamportOptions } from "./option-rules.ts";

export type Message = { readonly type: "Tokens"; readonly count: number } | { readonly type: "Marker" };

/** One node's part of the snapshot. */
export type Recording = {
  readonly tokens: number; //                                           the node's own state
  readonly channels: Readonly<Record<NodeId, readonly number[]>>; //    the messages in transit to it, by sender
  readonly open: readonly NodeId[]; //                                  the channels whose marker has not arrived
};

export type State = {
  readonly tokens: number;
  readonly left: number; //                     how many more times it sends tokens
  readonly recording: Recording | null;
};

export type Timer = "pass" | "snapshot";

/** Each node's initial tokens, how many times and how often it sends some, and when the snapshot begins. */
export type Options = {
  readonly tokens: number;
  readonly passes: number;
  readonly everyMs: number;
  readonly snapshotAtMs: number;
};

const { send, broadcast, setTimer, choose } = effects<Message, Timer>();

/** The marker-sending rule: a node records its state, then sends a marker on each channel before any other message. */
export const record = (state: State, { peers }: Context): [State, ...ReturnType<typeof broadcast>] => {
  const channels = Object.fromEntries(peers.map((peer) => [peer, []]));
  return [
    { ...state, recording: { tokens: state.tokens, channels, open: peers } },
    ...broadcast(peers, { type: "Marker" }),
  ];
};

/** A message on a channel whose marker has not arrived was in transit when this node recorded its state. */
export const observe = (state: State, from: NodeId, count: number): State => {
  const { recording } = state;
  if (!recording?.open.includes(from)) return state;
  const channel = [...recording.channels[from]!, count];
  return { ...state, recording: { ...recording, channels: { ...recording.channels, [from]: channel } } };
};

/** A channel's marker ends the recording of that channel. */
export const close = (state: State, from: NodeId): State => {
  const { recording } = state;
  if (!recording) return state;
  return { ...state, recording: { ...recording, open: recording.open.filter((peer) => peer !== from) } };
};

/**
 * The recorded global state, or null until all nodes have finished their parts.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ fifo: true }) });
 * const _run = simulate(chandyLamport({ passes: 3, snapshotAtMs: 30 }), { nodes: 3, model: _model });
 * const _nodes = _run.worldAt(_run.metrics.events - 1).nodes.map((node) => ({ ...node, state: node.state! }));
 * snapshotOf(_nodes);
 */
export function snapshotOf(nodes: readonly NodeView<State>[]): readonly Recording[] | null {
  const recordings = nodes.flatMap(({ state: { recording } }) => (recording ? [recording] : []));
  const isComplete = recordings.length === nodes.length && recordings.every(({ open }) => open.length === 0);
  return isComplete ? recordings : null;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const underWay = ({ channels }: Recording): number => sum(Object.values(channels).flat());

/**
 * The tokens in a snapshot, at the nodes and in transit.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ fifo: true }) });
 * const _run = simulate(chandyLamport({ passes: 3, snapshotAtMs: 30 }), { nodes: 3, model: _model });
 * const _nodes = _run.worldAt(_run.metrics.events - 1).nodes.map((node) => ({ ...node, state: node.state! }));
 * tokensIn(snapshotOf(_nodes)!);
 */
export const tokensIn = (recordings: readonly Recording[]): number =>
  sum(recordings.map((recording) => recording.tokens + underWay(recording)));

/**
 * Nodes pass tokens to each other, and record a consistent snapshot while they go on.
 *
 * @example
 * simulate(chandyLamport({ passes: 3, snapshotAtMs: 30 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ fifo: true }) }),
 * });
 */
export const chandyLamport = (options: Partial<Options> = {}) => {
  const {
    tokens = 10,
    passes = 10,
    everyMs = 20,
    snapshotAtMs = 100,
  } = checkedOptions("chandyLamport", options, chandyLamportOptions);
  const pass = setTimer("pass", { exponentialMs: everyMs });

  return defineProtocol<State, Message, Timer>({
    name: "Chandy-Lamport snapshot",
    assumes: { ...crashesOnly, ...noCrashes, ...connections },

    init: ({ self, cluster }) => [
      { tokens, left: passes, recording: null },
      ...(passes > 0 ? [pass] : []),
      ...(self === cluster[0] ? [setTimer("snapshot", { afterMs: snapshotAtMs })] : []),
    ],

    onTimer: {
      pass: (state, { peers }) => [
        { ...state, left: state.left - 1 },
        ...(state.tokens > 0 && peers.length > 0 ? [choose("receiver", peers)] : []),
        ...(state.left > 1 ? [pass] : []),
      ],
      snapshot: record,
    },

    onChoice: {
      receiver: (state, receiver: NodeId) => [
        state,
        choose(
          "gift",
          Array.from({ length: Math.min(3, state.tokens) }, (_, i) => ({ to: receiver, count: i + 1 })),
        ),
      ],
      gift: (state, { to, count }: { to: NodeId; count: number }) => [
        { ...state, tokens: state.tokens - count },
        send(to, { type: "Tokens", count }),
      ],
    },

    onMessage: {
      Tokens: (state, { count }, { from }) => [
        observe({ ...state, tokens: state.tokens + count }, from, count),
      ],
      // The marker-receiving rule.
      Marker(before, _, context) {
        const [state, ...markers] = before.recording ? [before] : record(before, context);
        return [close(state, context.from), ...markers];
      },
    },

    view: (state) => ({
      role: state.recording && `recorded ${state.recording.tokens}`,
      "recorded in transit": state.recording && underWay(state.recording),
      "tokens now": state.tokens,
      "awaits markers from": state.recording?.open ?? null,
    }),

    always: {
      "the snapshot holds as many tokens as there are": (nodes) => {
        const snapshot = snapshotOf(nodes);
        return snapshot === null || tokensIn(snapshot) === tokens * nodes.length;
      },
    },

    onStep: {
      "what a node has recorded of itself stays": (before, _, after) =>
        before.recording === null || after.recording?.tokens === before.recording.tokens,
    },

    sometimes: {
      "a snapshot is complete": (nodes) => snapshotOf(nodes) !== null,
      "tokens were under way": (nodes) => snapshotOf(nodes)?.some((part) => underWay(part) > 0) ?? false,
    },
  });
};
