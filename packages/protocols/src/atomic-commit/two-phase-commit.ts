/**
 * Two-phase commit — Gray, "Notes on data base operating systems", 1978; as in Gray and Lamport, "Consensus on
 * transaction commit", ACM TODS 31(1), 2006, §3. The last node is the coordinator, all others are resource managers.
 * Left out: the work of the transaction itself, a resource manager that gives up if nobody asks for its vote, and a
 * coordinator that forgets the transaction once all know the outcome.
 * Departs from the papers: a resource manager that has waited too long asks for the outcome, and a coordinator that is
 * asked before it has decided aborts.
 */
import { type Context, defineProtocol, type MessageContext } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults, noOmissions } from "../shared/assumptions.ts";
import { properties } from "./properties.ts";
import { resourceManager } from "./participant.ts";
import {
  broadcast,
  type Coordinator,
  inRole,
  type Manager,
  type Message,
  type Of,
  type Outcome,
  send,
  type Step,
  sync,
  type Timer,
  verdict,
  type Vote,
  withNode,
} from "./state.ts";
import { label, view } from "./view.ts";

export type TwoPhaseOptions = { readonly votes: readonly Vote[]; readonly patienceMs: number };

const managers = ({ cluster }: Context) => cluster.slice(0, -1);
const coordinator = ({ cluster }: Context) => cluster.slice(-1);

/** The outcome must be on disk before any node learns it, including a node that asks while the write is in progress. */
const decide = (state: Coordinator, outcome: Outcome, context: Context): Step<Coordinator> => [
  { ...state, outcome },
  sync(),
  ...broadcast(managers(context), verdict(outcome)),
];

const coordinating = {
  /** The first vote starts the transaction: the coordinator asks the others. It commits if all are prepared. */
  Vote(state: Coordinator, { vote }: Of<"Vote">, context: MessageContext): Step<Coordinator> {
    if (state.outcome !== null) return [state, sync(), send(context.from, verdict(state.outcome))];
    if (vote === "aborted") return decide(state, "aborted", context);
    const prepared = withNode(state.prepared, context.from);
    const next = { ...state, prepared };
    const all = managers(context);
    if (prepared.length === all.length) return decide(next, "committed", context);
    const others = all.filter((one) => one !== context.from);
    return [next, ...(prepared.length === 1 ? broadcast(others, { type: "Prepare" }) : [])];
  },

  Inquire: (state: Coordinator, _: Of<"Inquire">, context: MessageContext): Step<Coordinator> =>
    state.outcome === null
      ? decide(state, "aborted", context)
      : [state, sync(), send(context.from, verdict(state.outcome))],
};

/**
 * Two-phase commit. It blocks if its coordinator crashes.
 *
 * @example
 * simulate(twoPhaseCommit(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 400 },
 * });
 */
export function twoPhaseCommit(options: Partial<TwoPhaseOptions> = {}) {
  const { votes = ["prepared"], patienceMs = 500 } = checkedOptions("twoPhaseCommit", options, {
    votes: "list",
    patienceMs: "number",
  });
  const manager = resourceManager({
    managers,
    votesGoTo: coordinator,
    inquiriesGoTo: coordinator,
    votes,
    patienceMs,
    quorum: 1,
  });
  const isCoordinator = (context: Context) => coordinator(context).includes(context.self);

  return defineProtocol<Manager | Coordinator, Message, Timer>({
    name: "two-phase commit",
    assumes: { ...benignFaults, ...noOmissions },

    init: (context) =>
      isCoordinator(context) ? [{ role: "coordinator", prepared: [], outcome: null }] : manager.init(context),

    onMessage: {
      Prepare: inRole(manager.Prepare),
      Vote: inRole(coordinating.Vote),
      Commit: inRole(manager.Commit),
      Abort: inRole(manager.Abort),
      Inquire: inRole(coordinating.Inquire),
    },
    onTimer: {
      begin: inRole(manager.begin),
      patience: inRole(manager.patience),
    },
    onChoice: { vote: inRole(manager.vote) },

    durable: (state) => (state.role === "coordinator" ? state.outcome : state.phase),
    /** A coordinator that finds no decision on its disk has told nobody a decision, so it aborts. */
    onRestart: (kept: never, context) =>
      isCoordinator(context)
        ? [{ role: "coordinator", prepared: [], outcome: kept ?? "aborted" }]
        : manager.restart(kept),

    view,
    label,
    ...properties,
  });
}
