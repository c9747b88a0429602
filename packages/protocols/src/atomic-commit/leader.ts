/**
 * A leader of Paxos Commit learns which votes were chosen and tells the resource managers. If the leader fails, any
 * other acceptor can replace it. For each resource manager it proposes the vote that may have been chosen, or "aborted"
 * if none was.
 */
import type { Context, MessageContext, TimerContext } from "@lightcone/simulation";
import { ballotAfter } from "../paxos/ballot.ts";
import { andThen } from "../shared/and-then.ts";
import {
  type Accepted,
  type Acceptor,
  type acceptor,
  broadcast,
  inBallot,
  type Of,
  outcomeOf,
  type Roles,
  send,
  type Step,
  sync,
  type Votes,
} from "./acceptor.ts";
import { type Outcome, verdict, type Vote, withNode } from "./state.ts";

type Options = Roles & { readonly f: number; readonly report: ReturnType<typeof acceptor>["report"] };

export function leader({ f, managers, acceptors, report }: Options) {
  const others = (context: Context) => acceptors(context).filter((one) => one !== context.self);

  /** All votes are chosen once F + 1 acceptors have accepted them. */
  function count(state: Acceptor, reporter: string, outcome: Outcome, context: Context): Step {
    if (state.leads?.phase !== 2 || state.outcome !== null) return [state];
    const reports = withNode(state.leads.reports, reporter);
    const next: Acceptor = { ...state, leads: { phase: 2, reports } };
    if (reports.length <= f) return [next];
    return [{ ...next, outcome }, ...broadcast(managers(context), verdict(outcome))];
  }

  function proposeIfPromised(state: Acceptor, context: Context): Step {
    if (state.leads?.phase !== 1) return [state];
    const promises = Object.values(state.leads.promises);
    if (promises.length <= f) return [state];
    const { promised: ballot } = state;
    const votes: Votes = Object.fromEntries(managers(context).map((one) => [one, pick(promises, one)]));
    const proposing: Acceptor = {
      ...state,
      accepted: inBallot(ballot, votes),
      leads: { phase: 2, reports: [] },
    };
    const [next, ...effects] = report(proposing, context);
    return [next, ...effects, ...broadcast(others(context), { type: "Phase2a", ballot, votes })];
  }

  return {
    /** An acceptor that does not know the outcome starts a ballot of its own. */
    Inquire(state: Acceptor, _: Of<"Inquire">, context: MessageContext): Step {
      if (state.outcome !== null) return [state, send(context.from, verdict(state.outcome))];
      const ballot = ballotAfter(state.promised, { self: context.self, cluster: acceptors(context) });
      const leads = { phase: 1, promises: { [context.self]: state.accepted } } as const;
      const asks = broadcast(others(context), { type: "Phase1a", ballot });
      const asking: Step = [{ ...state, promised: ballot, leads }, sync(), ...asks];
      return andThen(asking, (next) => proposeIfPromised(next, context));
    },

    Phase1b(state: Acceptor, { ballot, accepted }: Of<"Phase1b">, context: MessageContext): Step {
      if (ballot !== state.promised || state.leads?.phase !== 1) return [state];
      const promises = { ...state.leads.promises, [context.from]: accepted };
      return proposeIfPromised({ ...state, leads: { phase: 1, promises } }, context);
    },

    Phase2b: (state: Acceptor, { ballot, outcome }: Of<"Phase2b">, context: MessageContext): Step =>
      ballot === state.promised ? count(state, context.from, outcome, context) : [state],

    /** The leader is an acceptor too, and counts its own report. */
    written: (state: Acceptor, context: TimerContext): Step =>
      context.key === `${state.promised}`
        ? count(state, context.self, outcomeOf(state.accepted), context)
        : [state],
  };
}

/** The vote that may have been chosen for a resource manager: the one of the highest ballot that F + 1 acceptors know of. */
function pick(promises: readonly Accepted[], manager: string): Vote {
  const known = promises.flatMap((accepted) => accepted[manager] ?? []);
  return known.reduce((latest, one) => (one.ballot > latest.ballot ? one : latest), {
    ballot: -1,
    vote: "aborted" as Vote,
  }).vote;
}
