/**
 * Leader election on a ring — Chang & Roberts, "An improved algorithm for decentralized extrema-finding in circular
 * configurations of processes", CACM 22(5), 1979. Every node sends its number to the next node. A node forwards numbers greater
 * than its own and drops smaller ones, and the node whose number comes back is the leader. Each number travels until it reaches a
 * greater one, which takes n H_n messages on average, where H_n = 1 + 1/2 + ... + 1/n.
 * Left out: announcing the leader to the others, nodes that do not start by themselves, and nodes that never come back from a
 * crash, which break the ring.
 * Added: with `againMs`, an election survives lost messages and restarts. The abstract of the paper mentions neither.
 */
import { type Context, defineProtocol, effects, type NodeId, type Step } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { benignFaults, noCrashes, noLoss } from "../shared/assumptions.ts";

export type Message =
  | { readonly type: "Candidate"; readonly number: number }
  | { readonly type: "Received"; readonly number: number }; //  only with `againMs`

export type State = {
  readonly number: number; //                   this node's own number
  readonly isLeader: boolean;
  readonly sent: number; //                     how many messages it has sent
  readonly open?: readonly number[]; //         with `againMs`: the numbers that the next node has not confirmed
};

export type Options = {
  /** The nodes' numbers in ring order, all different. */
  readonly numbers: readonly number[];
  /**
   * A node sends a number again after this time, until the next node has it on disk. By default it sends each number once, and
   * a lost one can end the election without a leader.
   */
  readonly againMs?: number | null;
};

const { send, setTimer, sync } = effects<Message, "again">();

const nextOf = ({ self, cluster }: Context): NodeId => cluster[(cluster.indexOf(self) + 1) % cluster.length]!;

/** Whether a node forwards a candidate's number: only if it is greater than its own. */
export const beats = (candidate: number, own: number): boolean => candidate > own;

/**
 * The election of Chang and Roberts. `numbers` has one number for each node, and the largest wins.
 *
 * @example
 * simulate(changRoberts({ numbers: [3, 1, 4, 2] }), {
 *   nodes: 4,
 *   model: systemModel({ timing: asynchronous() }),
 * });
 */
export const changRoberts = (options: Options, passesOn: typeof beats = beats) => {
  const { numbers, againMs = null } = checkedOptions(
    "changRoberts",
    options,
    { numbers: "list", againMs: "number" },
    ["numbers"],
  );
  const isReliable = againMs !== null;
  const again = isReliable ? [setTimer("again", { afterMs: againMs })] : [];

  const pass = (state: State, number: number, context: Context): Step<State, Message, "again"> => {
    const open = isReliable
      ? { open: [...new Set([...(state.open ?? []), number])].sort((a, b) => a - b) }
      : {};
    const next = { ...state, sent: state.sent + 1, ...open };
    return [next, send(nextOf(context), { type: "Candidate", number }), ...again];
  };

  const sendAgain = (state: State, context: Context): Step<State, Message, "again"> => {
    const { open = [] } = state;
    const candidates = open.map((number) => send(nextOf(context), { type: "Candidate", number }));
    return open.length > 0
      ? [{ ...state, sent: state.sent + open.length }, ...candidates, ...again]
      : [state];
  };

  return defineProtocol<State, Message, "again">({
    name: "Chang-Roberts election",
    assumes: { ...benignFaults, ...(!isReliable && { ...noLoss, ...noCrashes }) },

    init(context) {
      const number = numbers[context.cluster.indexOf(context.self)]!;
      return pass({ number, isLeader: false, sent: 0 }, number, context);
    },

    ...(isReliable ? { durable: (state: State) => state, onRestart: sendAgain } : {}),

    onTimer: { again: sendAgain },

    onMessage: {
      Candidate(state, { number }, context) {
        const step: Step<State, Message, "again"> =
          number === state.number
            ? [{ ...state, isLeader: true }]
            : passesOn(number, state.number)
              ? pass(state, number, context)
              : [state];
        return isReliable ? [...step, sync(), send(context.from, { type: "Received", number })] : step;
      },
      Received: (state, { number }) => [
        { ...state, open: (state.open ?? []).filter((other) => other !== number) },
      ],
    },

    always: {
      "only the greatest is the leader": (nodes) =>
        nodes.every(({ state }) => !state.isLeader || state.number === Math.max(...numbers)),
      "there is one leader at most": (nodes) => nodes.filter(({ state }) => state.isLeader).length <= 1,
    },

    sometimes: {
      "there is a leader": (nodes) => nodes.some(({ state }) => state.isLeader),
    },
  });
};

/** The number of messages in an election: the sum of the distances that the numbers travel. */
export const messagesFor = (numbers: readonly number[]): number =>
  numbers.reduce((sum, number, place) => {
    let distance = 1;
    while (numbers[(place + distance) % numbers.length]! < number) distance++;
    return sum + distance;
  }, 0);

/** The mean number of messages over all arrangements: n H_n. */
export function meanMessages(n: number): number {
  requireRanges("meanMessages", { n: [n, whole(1)] });
  let harmonic = 0;
  for (let i = n; i > 0; i--) harmonic += 1 / i;
  return n * harmonic;
}
