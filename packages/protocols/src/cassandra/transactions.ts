/**
 * Lightweight transactions: compare-and-set by Paxos among the replicas of one partition, in four round trips: prepare,
 * read, propose, commit. Ballots are times in microseconds, and become the timestamps of the written cells. A ballot
 * must also be above all ballots that a quorum has promised, so the order of transactions does not depend on clocks.
 */
import type { Context, MessageContext, NodeId } from "@lightcone/simulation";
import { ballotAfter } from "../paxos/ballot.ts";
import type { Ballot } from "../paxos/index.ts";
import { andThen } from "../shared/and-then.ts";
import { valueOf } from "./cells.ts";
import { type Operation, resultOf } from "./operations.ts";
import { needsOf, replicasOf } from "./placement.ts";
import { newestOf } from "./reads.ts";
import {
  broadcast,
  type Cassandra,
  finished,
  isUp,
  joined,
  type Of,
  type Promised,
  type Proposal,
  reply,
  setTimer,
  type State,
  type Step,
  type Transaction,
  withPending,
} from "./state.ts";
import { unavailable } from "./writes.ts";

type Doing<What extends Transaction["doing"]> = Extract<Transaction, { doing: What }>;

/** The transaction if it is in this phase and ballot. Otherwise the answer came too late, and the result is null. */
function phaseOf<What extends Transaction["doing"]>(
  { pending }: State,
  id: string,
  what: What,
  ballot: Ballot,
): Doing<What> | null {
  const found = pending[id];
  return found?.doing === what && (found as Doing<What>).ballot === ballot ? (found as Doing<What>) : null;
}

export function begin(
  { options }: Cassandra,
  state: State,
  { id, operation, above }: { readonly id: string; readonly operation: Operation; readonly above: Ballot },
  context: Context,
): Step {
  const replicas = replicasOf(operation.key, options, context.cluster);
  const { enough } = needsOf("SERIAL", replicas, []);
  const up = replicas.filter((node) => isUp(state, node));
  if (up.length < enough) return unavailable(state, id);
  const ballot = ballotAfter(Math.max(above, Math.round(1_000 * context.clock)), context);
  return [
    withPending(state, id, { doing: "prepare", operation, replicas: up, enough, ballot, promises: [] }),
    ...broadcast(up, { type: "Prepare", id, key: operation.key, ballot }),
    // A retry does not restart the timeout: the client has waited since the first ballot.
    ...(id in state.pending ? [] : [setTimer("timeout", { afterMs: options.timeoutMs }, id)]),
  ];
}

/** The accepted, uncommitted proposal with the highest ballot: it may have been chosen. */
export function unfinished(promises: readonly Promised[]): Proposal | null {
  const committed = Math.max(...promises.map((promise) => promise.committed));
  return promises.reduce<Proposal | null>(
    (latest, { accepted }) =>
      accepted !== null && accepted.ballot > (latest?.ballot ?? committed) ? accepted : latest,
    null,
  );
}

/** Proposes an update in the ballot of this transaction. */
function propose(
  state: State,
  id: string,
  { operation, replicas, enough, ballot }: Transaction,
  update: Pick<Proposal, "row">,
  isOwn: boolean,
): Step {
  const proposal = { ballot, row: update.row };
  return [
    withPending(state, id, {
      doing: "propose",
      operation,
      replicas,
      enough,
      ballot,
      proposal,
      isOwn,
      accepts: [],
      refusals: [],
    }),
    ...broadcast(replicas, { type: "Propose", id, key: operation.key, proposal }),
  ];
}

/** Evaluates the condition of the transaction, once all replicas that promised have sent the row. */
function decide(
  cassandra: Cassandra,
  state: State,
  id: string,
  transaction: Doing<"read in a transaction">,
): Step {
  const { operation, rows, ballot } = transaction;
  const row = newestOf(cassandra, Object.values(rows));
  const finish = (result: Parameters<typeof reply>[1]) =>
    andThen<State, Step[1]>(finished(state, id), (next) => [next, reply(id, result)]);
  if (operation.f !== "cas") return finish(resultOf(operation, row));
  if (JSON.stringify(valueOf(row)) !== JSON.stringify(operation.from)) return finish(false);
  const update = { row: { ...row, "": { timestamp: ballot, value: operation.to } } };
  return propose(state, id, transaction, update, true);
}

/** Waits for a random time before the next try, so that two transactions do not interrupt each other forever. */
function tryAgain(state: State, id: string, transaction: Transaction, above: Ballot): Step {
  const { operation, replicas, enough } = transaction;
  return [
    withPending(state, id, { doing: "wait", operation, replicas, enough, ballot: above }),
    setTimer("again", { betweenMs: [0, 100] }, id),
  ];
}

export function onRow(
  cassandra: Cassandra,
  state: State,
  { id, round, row }: Of<"Data">,
  from: NodeId,
): Step {
  const reading = phaseOf(state, id, "read in a transaction", round);
  if (!reading) return [state];
  const rows = { ...reading.rows, [from]: row };
  const next = { ...reading, rows };
  return Object.keys(rows).length < reading.asked.length
    ? [withPending(state, id, next)]
    : decide(cassandra, state, id, next);
}

export const proposer = (cassandra: Cassandra) => ({
  Promise(state: State, { id, ballot, accepted, committed }: Of<"Promise">, { from }: MessageContext): Step {
    const preparing = phaseOf(state, id, "prepare", ballot);
    if (!preparing || preparing.promises.some((promise) => promise.from === from)) return [state];
    const promises = [...preparing.promises, { from, accepted, committed }].sort((a, b) =>
      a.from < b.from ? -1 : 1,
    );
    if (promises.length < preparing.enough) return [withPending(state, id, { ...preparing, promises })];
    const others = cassandra.rules.unfinished(promises);
    if (others) return propose(state, id, preparing, others, false);
    const { operation, replicas, enough } = preparing;
    const asked = promises.map((promise) => promise.from);
    return [
      withPending(state, id, {
        doing: "read in a transaction",
        operation,
        replicas,
        enough,
        ballot,
        asked,
        rows: {},
      }),
      ...broadcast(asked, { type: "Read", id, round: ballot, key: operation.key, digest: false }),
    ];
  },

  Accept(state: State, { id, ballot }: Of<"Accept">, { from }: MessageContext): Step {
    const proposing = phaseOf(state, id, "propose", ballot);
    if (!proposing) return [state];
    const accepts = joined(proposing.accepts, from);
    if (accepts.length < proposing.enough) return [withPending(state, id, { ...proposing, accepts })];
    const { operation, replicas, enough, isOwn, proposal } = proposing;
    return [
      withPending(state, id, { doing: "commit", operation, replicas, enough, ballot, isOwn, committed: [] }),
      ...broadcast(replicas, { type: "Commit", id, key: operation.key, proposal }),
    ];
  },

  Committed(state: State, { id, ballot }: Of<"Committed">, { from }: MessageContext): Step {
    const committing = phaseOf(state, id, "commit", ballot);
    if (!committing) return [state];
    const committed = joined(committing.committed, from);
    if (committed.length < committing.enough) return [withPending(state, id, { ...committing, committed })];
    return committing.isOwn
      ? andThen<State, Step[1]>(finished(state, id), (next) => [next, reply(id, true)])
      : tryAgain(state, id, committing, ballot);
  },

  /**
   * A replica has promised a higher ballot. The transaction tries again if it has only prepared, or if no replica has
   * accepted its proposal. If some have, another coordinator may finish it. No node can then tell the client, and its
   * request times out.
   */
  Refuse(state: State, { id, what, ballot, promised }: Of<"Refuse">, { from }: MessageContext): Step {
    if (what === "Prepare") {
      const preparing = phaseOf(state, id, "prepare", ballot);
      return preparing ? tryAgain(state, id, preparing, promised) : [state];
    }
    const proposing = phaseOf(state, id, "propose", ballot);
    if (!proposing) return [state];
    if (!proposing.isOwn) return tryAgain(state, id, proposing, promised);
    const refusals = joined(proposing.refusals, from);
    const next = { ...proposing, refusals };
    return refusals.length + proposing.accepts.length === proposing.replicas.length &&
      cassandra.rules.mayTryAgain(proposing.accepts.length)
      ? tryAgain(state, id, next, promised)
      : [withPending(state, id, next)];
  },
});
