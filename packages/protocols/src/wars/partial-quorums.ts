/**
 * Partial quorums as a protocol: one write and then one read by a coordinator, the first node of the cluster; all other nodes are
 * replicas. It runs message by message what the WARS model computes. Bailis et al., PVLDB 5(8), 2012, §4.
 * Left out: what WARS leaves out (anti-entropy, read repair, other writes). WARS has neither restarts nor messages that arrive
 * twice; the option `isFaultTolerant` adds what they take.
 */
import { type Context, defineProtocol, effects, type Monitor, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { partialQuorumsOptions } from "./option-rules.ts";
import { checkReplication } from "./wars.ts";

export type Message =
  | { readonly type: "Write"; readonly version: number }
  | { readonly type: "Ack" }
  | { readonly type: "Read" }
  | { readonly type: "Response"; readonly version: number };

export type State = {
  readonly version: number; //               the version that a replica stores: 0 before the write, 1 after it
  readonly acks: number; //                  how many replicas have acknowledged the write
  readonly hasCommitted: boolean;
  readonly responses: readonly number[]; //  the versions in the first R responses
  readonly read: number | null; //           the version that the read returned
  readonly counted?: readonly string[]; //   with `isFaultTolerant`: the answers in `acks` and `responses`, sorted
};

export type Options = {
  readonly r: number;
  readonly w: number;
  /** How long after the commit the read begins. */
  readonly afterMs?: number;
  /**
   * Whether replicas acknowledge a write only once it is on disk, and the coordinator counts each replica's answer once, even
   * if it arrives twice.
   */
  readonly isFaultTolerant?: boolean;
};

const { send, broadcast, setTimer, sync } = effects<Message, "read">();

const isCoordinator = (self: NodeId, cluster: readonly NodeId[]) => self === cluster[0];

export const consistency = "consistency: the read returns the version that was committed before it began";

export const noFaults = "the assumption: no node restarts, and no answer is counted twice";

type Outdated = { readonly outdated: readonly NodeId[]; readonly isRight: boolean };

/**
 * Remembers the replicas that were asked before they had the write: no others can respond with version 0. A larger number of
 * such responses, or more acknowledgments than replicas with the write, means that the coordinator has counted a copy.
 */
const faults: Monitor<State, Outdated> = {
  init: { outdated: [], isRight: true },
  step({ outdated: before }, { kind, node, cause }, nodes) {
    const isAsked = (cause as Message | null)?.type === "Read";
    const isOutdated = isAsked && nodes.find(({ id }) => id === node)!.state.version === 0;
    const outdated = isOutdated ? [...new Set([...before, node])].sort() : before;
    const { acks, responses } = nodes[0]!.state;
    const having = nodes.filter(({ state }) => state.version === 1).length;
    const old = responses.filter((version) => version === 0).length;
    return { outdated, isRight: kind !== "restart" && acks <= having && old <= outdated.length };
  },
  holds: ({ isRight }) => isRight,
};

/** The state after one more answer of a replica; null if the answer is a copy. */
const count = (state: State, answer: string): State | null => {
  if (state.counted === undefined) return state;
  return state.counted.includes(answer) ? null : { ...state, counted: [...state.counted, answer].sort() };
};

export const partialQuorums = (options: Options) => {
  const {
    r,
    w,
    afterMs = 0,
    isFaultTolerant = false,
  } = checkedOptions("partialQuorums", options, partialQuorumsOptions, ["r", "w"]);
  const begin = (version: number, { self, peers, cluster }: Context) => {
    checkReplication({ n: peers.length, r, w });
    const fresh: State = { version, acks: 0, hasCommitted: false, responses: [], read: null };
    const state = isFaultTolerant ? { ...fresh, counted: [] } : fresh;
    const writes = isCoordinator(self, cluster) ? broadcast(peers, { type: "Write", version: 1 }) : [];
    return [state, ...writes] as const;
  };

  return defineProtocol<State, Message, "read">({
    name: "partial quorums",
    assumes: benignFaults,

    init: (context) => begin(0, context),

    ...(isFaultTolerant
      ? { durable: ({ version }: State) => version, onRestart: begin }
      : { monitors: { [noFaults]: faults } }),

    onMessage: {
      Write: (state, { version }, { from }) => [
        { ...state, version },
        ...(isFaultTolerant ? [sync()] : []),
        send(from, { type: "Ack" }),
      ],

      Ack(before, _message, { from, peers }) {
        const state = count(before, `Ack ${from}`);
        if (state === null) return [before];
        const acks = state.acks + 1;
        if (acks !== w) return [{ ...state, acks }];
        const read = afterMs > 0 ? [setTimer("read", { afterMs })] : broadcast(peers, { type: "Read" });
        return [{ ...state, acks, hasCommitted: true }, ...read];
      },

      Read: (state, _message, { from }) => [state, send(from, { type: "Response", version: state.version })],

      Response(before, { version }, { from }) {
        const state = count(before, `Response ${from}`);
        if (state === null || state.read !== null) return [before];
        const responses = [...state.responses, version];
        return [{ ...state, responses, read: responses.length === r ? Math.max(...responses) : null }];
      },
    },

    onTimer: {
      read: (state, { peers }) => [state, ...broadcast(peers, { type: "Read" })],
    },

    always: {
      [consistency]: (nodes) => nodes.every(({ state: { read } }) => read === null || read === 1),
    },

    sometimes: {
      "the write is committed, and a replica does not have it yet": (nodes) =>
        nodes.some(({ state }) => state.hasCommitted) &&
        nodes.slice(1).some(({ state }) => state.version === 0),
      "the read returns": (nodes) => nodes.some(({ state }) => state.read !== null),
    },
  });
};
