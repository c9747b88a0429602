/**
 * An acceptor of Paxos Commit keeps the votes of all resource managers, each in its own instance of Paxos. Each resource
 * manager proposes its own vote in ballot 0. A node that finishes a stalled transaction uses a higher ballot.
 */
import {
  type Context,
  effects,
  type MessageContext,
  type NodeId,
  type Step as StepOf,
} from "@lightcone/simulation";
import { proposerOf } from "../paxos/ballot.ts";
import type { Ballot } from "../paxos/index.ts";
import type { Message as Common, Outcome, Vote } from "./state.ts";

export type Message =
  | Common
  // These four carry the instances of all resource managers at once.
  | { readonly type: "Phase1a"; readonly ballot: Ballot }
  | { readonly type: "Phase1b"; readonly ballot: Ballot; readonly accepted: Accepted }
  | { readonly type: "Phase2a"; readonly ballot: Ballot; readonly votes: Votes }
  | { readonly type: "Phase2b"; readonly ballot: Ballot; readonly outcome: Outcome };

/** The last vote that was accepted in the instance of each resource manager. */
export type Accepted = Readonly<Record<NodeId, { readonly ballot: Ballot; readonly vote: Vote }>>;
export type Votes = Readonly<Record<NodeId, Vote>>;

export type Acceptor = {
  readonly role: "acceptor";
  readonly promised: Ballot; //           one promise for all instances
  readonly accepted: Accepted; //         the last vote accepted in each instance
  readonly leads: Leading | null; //      its progress as the leader of the promised ballot
  readonly outcome: Outcome | null; //    null until it learns the outcome
};

export type Leading =
  | { readonly phase: 1; readonly promises: Readonly<Record<NodeId, Accepted>> }
  | { readonly phase: 2; readonly reports: readonly NodeId[] }; // sorted

/** The timer `written` fires when the votes that a leader has accepted itself are on disk: from then on they count. */
export type Step = StepOf<Acceptor, Message, "written">;
export type Of<Type extends Message["type"]> = Extract<Message, { type: Type }>;
export const { send, broadcast, setTimer, sync } = effects<Message, "written">();

/** The roles of the nodes: the last 2F + 1 are acceptors, all others are resource managers. */
export type Roles = {
  managers(context: Context): readonly NodeId[];
  acceptors(context: Context): readonly NodeId[];
  /** In ballot 0 every acceptor reports to the resource managers itself, not to the leader. */
  readonly isFaster: boolean;
};

/** The fields that are not on disk, as they are after a restart. */
export const notOnDisk = { leads: null, outcome: null } as const;

/** The leader of ballot 0 is the first acceptor. */
export const leaderOf = (ballot: Ballot, acceptors: readonly NodeId[]): NodeId =>
  proposerOf(ballot, acceptors) ?? acceptors[0]!;

export const outcomeOf = (accepted: Accepted): Outcome =>
  Object.values(accepted).every(({ vote }) => vote === "prepared") ? "committed" : "aborted";

export function acceptor(roles: Roles) {
  /** Once an acceptor has accepted all votes, it reports them with one write and one message. */
  function report(state: Acceptor, context: Context): Step {
    const { promised: ballot, accepted } = state;
    const told: Message = { type: "Phase2b", ballot, outcome: outcomeOf(accepted) };
    const leader = leaderOf(ballot, roles.acceptors(context));
    if (roles.isFaster && ballot === 0) return [state, sync(), ...broadcast(roles.managers(context), told)];
    return [
      state,
      sync(),
      leader === context.self ? setTimer("written", { afterMs: 0 }, `${ballot}`) : send(leader, told),
    ];
  }

  return {
    report,

    /**
     * Phase 2a of ballot 0. The first vote starts the transaction: the leader asks the other resource managers to
     * prepare.
     */
    Vote(state: Acceptor, { vote }: Of<"Vote">, context: MessageContext): Step {
      if (state.promised > 0) return [state];
      const managers = roles.managers(context);
      const accepted = { ...state.accepted, [context.from]: { ballot: 0, vote } };
      const next = { ...state, accepted };
      const count = Object.keys(accepted).length;
      const isFirst = count === 1 && leaderOf(0, roles.acceptors(context)) === context.self;
      const others = managers.filter((one) => one !== context.from);
      const asks = isFirst ? broadcast(others, { type: "Prepare" }) : [];
      if (count < managers.length) return [next, ...asks];
      const [reported, ...effects] = report(next, context);
      return [reported, ...asks, ...effects];
    },

    Phase1a(state: Acceptor, { ballot }: Of<"Phase1a">, { from }: MessageContext): Step {
      if (ballot <= state.promised) return [state];
      const promise: Message = { type: "Phase1b", ballot, accepted: state.accepted };
      return [{ ...state, promised: ballot, leads: null }, sync(), send(from, promise)];
    },

    Phase2a(state: Acceptor, { ballot, votes }: Of<"Phase2a">, context: MessageContext): Step {
      if (ballot < state.promised) return [state];
      return report({ ...state, promised: ballot, leads: null, accepted: inBallot(ballot, votes) }, context);
    },
  };
}

export const inBallot = (ballot: Ballot, votes: Votes): Accepted =>
  Object.fromEntries(Object.entries(votes).map(([manager, vote]) => [manager, { ballot, vote }]));
