/**
 * Paxos Commit — Gray and Lamport, "Consensus on transaction commit", ACM TODS 31(1), 2006, §4. Each resource manager's
 * vote is chosen by its own instance of Paxos, among 2F + 1 acceptors of which F may fail; with F = 0 it is two-phase
 * commit. The last 2F + 1 nodes are acceptors, all others resource managers. Ballot 0 uses only the first F + 1
 * acceptors (§4.2).
 * Left out: announcing an abort before all votes have arrived, and a resource manager that gives up if nobody asks for
 * its vote.
 * Departs from the paper: an acceptor's promise holds for all instances, and a resource manager that has waited too
 * long asks an acceptor, which then starts the next ballot.
 */
import { type Context, defineProtocol } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults, noOmissions } from "../shared/assumptions.ts";
import { acceptor, type Acceptor, type Message, notOnDisk } from "./acceptor.ts";
import { leader } from "./leader.ts";
import { properties } from "./properties.ts";
import { resourceManager } from "./participant.ts";
import { inRole, type Manager, type Timer } from "./state.ts";
import type { TwoPhaseOptions } from "./two-phase-commit.ts";
import { label, view } from "./view.ts";

export type PaxosCommitOptions = TwoPhaseOptions & {
  /** The number of acceptors that may fail. */
  readonly f: number;
  /** Whether acceptors tell the resource managers themselves: this saves a message delay and costs more messages (§4.3). */
  readonly isFaster: boolean;
};

/**
 * Commits a transaction with one Paxos for each vote. The last 2f + 1 nodes are the acceptors.
 *
 * @example
 * simulate(paxosCommit({ f: 1 }), {
 *   nodes: 5,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 400 },
 * });
 */
export function paxosCommit(given: Partial<PaxosCommitOptions> = {}) {
  const {
    f = 1,
    isFaster = false,
    votes = ["prepared"],
    patienceMs = 500,
  } = checkedOptions("paxosCommit", given, {
    votes: "list",
    patienceMs: "number",
    f: "number",
    isFaster: "flag",
  });
  const acceptors = ({ cluster }: Context) => cluster.slice(-(2 * f + 1));
  const managers = ({ cluster }: Context) => cluster.slice(0, -(2 * f + 1));
  const roles = { managers, acceptors, isFaster };
  const accepting = acceptor(roles);
  const leading = leader({ ...roles, f, report: accepting.report });
  const manager = resourceManager({
    managers,
    votesGoTo: (context) => acceptors(context).slice(0, f + 1),
    inquiriesGoTo: acceptors,
    votes,
    patienceMs,
    quorum: f + 1,
  });
  const isAcceptor = (context: Context) => acceptors(context).includes(context.self);
  const reported = inRole(leading.Phase2b);

  return defineProtocol<Manager | Acceptor, Message, Timer | "written">({
    name: "Paxos Commit",
    assumes: { ...benignFaults, ...noOmissions },

    init: (context) =>
      isAcceptor(context)
        ? [{ role: "acceptor", promised: 0, accepted: {}, outcome: null, leads: { phase: 2, reports: [] } }]
        : manager.init(context),

    onMessage: {
      Prepare: inRole(manager.Prepare),
      Vote: inRole(accepting.Vote),
      Commit: inRole(manager.Commit),
      Abort: inRole(manager.Abort),
      Inquire: inRole(leading.Inquire),
      Phase1a: inRole(accepting.Phase1a),
      Phase1b: inRole(leading.Phase1b),
      Phase2a: inRole(accepting.Phase2a),
      Phase2b: (state, message, context) =>
        state.role === "acceptor"
          ? reported(state, message, context)
          : manager.Phase2b(state, message, context),
    },
    onTimer: {
      begin: inRole(manager.begin),
      patience: inRole(manager.patience),
      written: inRole(leading.written),
    },
    onChoice: { vote: inRole(manager.vote) },

    durable: (state) => (state.role === "acceptor" ? { ...state, ...notOnDisk } : state.phase),
    onRestart: (kept: never, context) =>
      isAcceptor(context) ? [{ ...(kept as Acceptor), ...notOnDisk }] : manager.restart(kept),

    view,
    label,
    ...properties,
  });
}
