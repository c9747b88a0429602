/**
 * Single-decree Paxos: one value is chosen, however many are proposed, even if messages are lost or late and nodes
 * crash. Every node is an acceptor and a learner. Nodes with a value are also proposers.
 * Paper: Lamport, "Paxos made simple", ACM SIGACT News 32(4), 2001, §2.
 * Left out: agreement on more than one value; refusals, with which a proposer could give up early; and learners that
 * ask for the chosen value. A node that proposes nothing learns it from a single message, which may be lost.
 * Departures: the proposer is the first to learn that its value is chosen, and tells the others (§2.3). Messages of a
 * node to itself take effect at once.
 */
import {
  type Context,
  defineProtocol,
  type Delay,
  effects,
  isMajority,
  type NodeId,
  type Step as StepOf,
} from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { andThen } from "../shared/and-then.ts";
import { type Ballot, ballotAfter } from "./ballot.ts";
import { singleDecreeOptions } from "./option-rules.ts";
import { propertiesOf } from "./properties.ts";

export type Value = number | string;
export type Proposal = { readonly ballot: Ballot; readonly value: Value };

export type Message =
  | { readonly type: "Prepare"; readonly ballot: Ballot }
  | { readonly type: "Promise"; readonly ballot: Ballot; readonly accepted: Proposal | null }
  | { readonly type: "Accept"; readonly ballot: Ballot; readonly value: Value }
  | { readonly type: "Accepted"; readonly ballot: Ballot }
  | { readonly type: "Chosen"; readonly value: Value };

/** An acceptor's promise, as the proposer stores it. */
export type Promised = { readonly from: NodeId; readonly accepted: Proposal | null };

export type State = {
  // The acceptor, on disk.
  readonly promised: Ballot; //                 accepts no lower ballot
  readonly accepted: Proposal | null; //        the last accepted proposal
  // The proposer.
  readonly ballot: Ballot; //                   its latest ballot
  readonly promises: readonly Promised[]; //    the promises for that ballot, sorted by acceptor
  readonly proposed: Value | null; //           the value proposed in that ballot, once a quorum has promised
  readonly acceptedBy: readonly NodeId[]; //    the acceptors that have accepted it, sorted
  // The learner.
  readonly chosen: Value | null;
};

export type Durable = Pick<State, "promised" | "accepted">;
export type Timer = "propose";

export type Options = {
  /** The proposers, and the value that each proposes. */
  readonly values: Readonly<Record<NodeId, Value>>;
  /** The delay between the starts of one proposer and the next. */
  readonly headStartMs: number;
  /** How long a proposer waits for answers before it tries again. */
  readonly patience: Delay;
  /** How long a proposer waits after another one has used a higher ballot. */
  readonly pause: Delay;
};

/** The rules behind the protocol's safety. Each mutant breaks one. */
export type Rules = {
  readonly mayPromise: (ballot: Ballot, promised: Ballot) => boolean;
  readonly mayAccept: (ballot: Ballot, promised: Ballot) => boolean;
  readonly pick: (promises: readonly Promised[], own: Value) => Value;
  /** Every quorum to prepare must intersect every quorum to accept (Howard, Malkhi & Spiegelman, OPODIS 2016). */
  readonly isQuorum: {
    readonly toPrepare: (nodes: readonly NodeId[], cluster: readonly NodeId[]) => boolean;
    readonly toAccept: (nodes: readonly NodeId[], cluster: readonly NodeId[]) => boolean;
  };
  readonly keeps: (state: State) => Durable;
  /** Whether an acceptor answers only when its new state is on disk. */
  readonly waitsForDisk: boolean;
};

/**
 * The value of the highest-numbered proposal that any acceptor in the quorum has accepted, or its own value if there is
 * none (P2c).
 */
export const pick = (promises: readonly Promised[], own: Value): Value =>
  promises
    .flatMap(({ accepted }) => accepted ?? [])
    .reduce<Proposal>((latest, one) => (one.ballot > latest.ballot ? one : latest), { ballot: 0, value: own })
    .value;

export const standardRules: Rules = {
  mayPromise: (ballot, promised) => ballot > promised,
  mayAccept: (ballot, promised) => ballot >= promised,
  pick,
  isQuorum: { toPrepare: isMajority, toAccept: isMajority },
  keeps: ({ promised, accepted }) => ({ promised, accepted }),
  waitsForDisk: true,
};

const { send, broadcast, setTimer, cancelTimer, sync } = effects<Message, Timer>();
type Step = StepOf<State, Message, Timer>;

function label(message: Message): string {
  const { type } = message;
  if (type === "Chosen") return `${type}(${message.value})`;
  if (type === "Accept") return `${type}(${message.ballot}, ${message.value})`;
  const reported = type === "Promise" && message.accepted ? `, has ${message.accepted.value}` : "";
  return `${type}(${message.ballot}${reported})`;
}

const recovered = (durable: Durable): State => ({
  ...durable,
  ballot: 0,
  promises: [],
  proposed: null,
  acceptedBy: [],
  chosen: null,
});

/**
 * Paxos for one value. `values` names the proposers and what they propose.
 *
 * @example
 * simulate(singleDecree({ values: { A: "x", B: "y" } }), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 * });
 */
export function singleDecree(options: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("singleDecree", rules, standardRules);
  const {
    values = { A: "x", B: "y" },
    headStartMs = 15,
    patience = { afterMs: 100 },
    pause = patience,
  } = checkedOptions("singleDecree", options, singleDecreeOptions);
  const onDisk = rules.waitsForDisk ? [sync()] : [];

  const wait = (self: NodeId) => {
    const place = Object.keys(values).indexOf(self);
    return place < 0 ? [] : [setTimer("propose", { afterMs: place * headStartMs })];
  };

  /** Phase 1: asks acceptors to promise not to accept lower ballots. The node's own acceptor promises first. */
  function prepare(state: State, context: Context): Step {
    const ballot = ballotAfter(Math.max(state.promised, state.ballot), context);
    const promises: readonly Promised[] = [{ from: context.self, accepted: state.accepted }];
    const preparing: State = { ...state, promised: ballot, ballot, promises, proposed: null, acceptedBy: [] };
    return andThen([preparing, ...onDisk, ...broadcast(context.peers, { type: "Prepare", ballot })], (next) =>
      proposeIfPrepared(next, context),
    );
  }

  /**
   * Phase 2: when a quorum has promised, asks acceptors to accept a value. The node's own acceptor accepts it, unless
   * it has promised a higher ballot since.
   */
  function proposeIfPrepared(state: State, context: Context): Step {
    const { ballot, promises, promised } = state;
    const { self, peers, cluster } = context;
    const promisers = promises.map(({ from }) => from);
    if (state.proposed !== null || !rules.isQuorum.toPrepare(promisers, cluster)) return [state];
    const value = rules.pick(promises, values[self]!);
    const accepts = rules.mayAccept(ballot, promised);
    const accepted = accepts ? { ballot, value } : state.accepted;
    const proposing: State = { ...state, proposed: value, accepted, acceptedBy: accepts ? [self] : [] };
    return andThen([proposing, ...onDisk, ...broadcast(peers, { type: "Accept", ballot, value })], (next) =>
      learnIfAccepted(next, context),
    );
  }

  /** The value is chosen when a quorum has accepted it. */
  function learnIfAccepted(state: State, { peers, cluster }: Context): Step {
    const { proposed, acceptedBy, chosen } = state;
    if (proposed === null || chosen !== null || !rules.isQuorum.toAccept(acceptedBy, cluster)) return [state];
    return andThen(learn(state, proposed), (next) => [
      next,
      ...broadcast(peers, { type: "Chosen", value: proposed }),
    ]);
  }

  const learn = (state: State, value: Value): Step => [{ ...state, chosen: value }, cancelTimer("propose")];

  return defineProtocol<State, Message, Timer>({
    ...propertiesOf(Object.values(values)),
    name: "Paxos",
    view: ({ promised, accepted, chosen }) => ({
      term: promised === 0 ? null : `promised ${promised}`,
      accepted: accepted && `${accepted.value} in ballot ${accepted.ballot}`,
      chosen: { decided: chosen },
    }),
    label,
    assumes: benignFaults,

    init: ({ self }) => [recovered({ promised: 0, accepted: null }), ...wait(self)],

    onTimer: {
      propose: (state, context) =>
        andThen([state, setTimer("propose", patience)], (next) => prepare(next, context)),
    },

    onMessage: {
      Prepare(state, { ballot }, { from }) {
        if (!rules.mayPromise(ballot, state.promised)) return [state];
        const { accepted, chosen } = state;
        const isOutbid = state.ballot > 0 && chosen === null;
        return [
          { ...state, promised: ballot },
          ...(isOutbid ? [setTimer("propose", pause)] : []),
          ...onDisk,
          send(from, { type: "Promise", ballot, accepted }),
        ];
      },

      Promise(state, { ballot, accepted }, context) {
        if (ballot !== state.ballot) return [state]; // for an older ballot
        const others = state.promises.filter(({ from }) => from !== context.from);
        const promises = [...others, { from: context.from, accepted }];
        promises.sort((a, b) => (a.from < b.from ? -1 : 1));
        return proposeIfPrepared({ ...state, promises }, context);
      },

      Accept(state, { ballot, value }, { from }) {
        if (!rules.mayAccept(ballot, state.promised)) return [state];
        const accepting = { ...state, promised: ballot, accepted: { ballot, value } };
        return [accepting, ...onDisk, send(from, { type: "Accepted", ballot })];
      },

      Accepted(state, { ballot }, context) {
        if (ballot !== state.ballot) return [state];
        const acceptedBy = [...new Set([...state.acceptedBy, context.from])].sort();
        return learnIfAccepted({ ...state, acceptedBy }, context);
      },

      Chosen: (state, { value }) => learn(state, value),
    },

    durable: rules.keeps,
    onRestart: (durable: Durable, { self }) => [recovered(durable), ...wait(self)],
  });
}
