/**
 * Read-write transactions (§4.2.1): leaders lock the keys that a client reads. Then the client sends each group its part, and one
 * leader coordinates a two-phase commit, in which every record goes through Paxos.
 */
import type { Context, MessageContext, NodeId } from "@lightcone/simulation";
import { andThen } from "../shared/and-then.ts";
import { groupAt, isLeading, log, type Spanner } from "./group.ts";
import { acquire, coordinatorsOf, decided, hasLost, release, retry } from "./locking.ts";
import type { Holding } from "./locks.ts";
import { broadcast, type Commit, type Of, type Read, send, type State, type Step } from "./state.ts";
import { type Logged, valuesAt } from "./store.ts";
import { isAfter, justAfter } from "./true-time.ts";

/** A leader's new timestamps are higher than all its earlier ones, and within its lease (§4.1.2). */
const floorOf = ({ lastMs, lease }: State): number => Math.max(lastMs, lease.held!.startMs);

/** The leader's handlers for transactions. Other replicas forward these messages to the leader they know. */
export function transactions(spanner: Spanner) {
  const groupOf = ({ self, cluster }: Context) => groupAt(self, cluster, spanner.options.groups);

  function granted(state: State, request: Read | Commit, context: Context): Step {
    const { id, client } = request.transaction;
    if (request.type === "Read") {
      const values = valuesAt(state.store, request.keys, Infinity);
      const atMs = state.holding[id]!.readMs ?? justAfter(floorOf(state));
      const holding = { ...state.holding, [id]: { ...state.holding[id]!, readMs: atMs } };
      const lastMs = Math.max(state.lastMs, atMs);
      return [{ ...state, holding, lastMs }, send(client, { type: "Values", id, atMs, values })];
    }
    const isMine = request.coordinator === groupOf(context);
    const phase = isMine ? "coordinating" : "prepared";
    const holds = { ...state.holding[id]!, commit: request, phase } as const;
    const next: State = { ...state, holding: { ...state.holding, [id]: holds } };
    if (isMine) return decide(next, id, context);
    return log(
      spanner,
      next,
      { f: "prepare", id, atMs: justAfter(floorOf(state)), commit: request },
      context,
    );
  }

  /** The coordinator commits once all participants have prepared, and aborts if one of them cannot. */
  function decide(state: State, id: string, context: Context): Step {
    const holds = state.holding[id];
    if (holds?.phase !== "coordinating") return [state];
    const { participants, writes } = holds.commit!;
    const answers = participants.map<number | null | undefined>((group) => state.prepared[id]?.[group]?.atMs);
    if (answers.includes(null)) return abort(state, id, context);
    if (answers.includes(undefined)) return [state];
    const atMs = spanner.rules.assign(holds.arrivedMs, floorOf(state), answers as readonly number[]);
    if (atMs >= state.lease.held!.endMs) return abort(state, id, context);
    return log(spanner, decided(state, id), { f: "commit", id, atMs, writes }, context);
  }

  const abort = (state: State, id: string, context: Context): Step =>
    log(spanner, decided(state, id), { f: "abort", id }, context);

  return {
    /** Ignores a repeated request if the first one still waits, or if the transaction is already committing or finished. */
    Read(state: State, request: Read, context: MessageContext): Step {
      const { id } = request.transaction;
      const isKnown = isWaiting(state, id) || state.holding[id]?.commit || id in state.store.prepared;
      return isKnown || id in state.store.outcomes
        ? [state]
        : acquire(spanner, state, request, context, granted);
    },

    Commit(state: State, request: Commit, context: MessageContext): Step {
      const { id, client } = request.transaction;
      const isMine = request.coordinator === groupOf(context);
      const outcome = state.store.outcomes[id];
      if (outcome !== undefined) return isMine ? [state, tell(client, id, outcome)] : [state];
      const prepared = state.store.prepared[id];
      if (prepared) return [state, vote(request, prepared.atMs, context)];
      const isKnown = isWaiting(state, id) || state.holding[id]?.commit;
      if (isKnown) return [state]; // the client will ask again
      if (!hasLost(spanner, state, request)) return acquire(spanner, state, request, context, granted);
      if (!isMine) return [release(state, id), vote(request, null, context)];
      const holds: Holding = { ...nothing, transaction: request.transaction, commit: request };
      return abort({ ...state, holding: { ...state.holding, [id]: holds } }, id, context);
    },

    Release: (state: State, { id }: Of<"Release">, context: MessageContext): Step =>
      state.holding[id]?.commit ? [state] : retry(spanner, release(state, id), context, granted),

    Prepared(state: State, message: Of<"Prepared">, context: MessageContext): Step {
      const { id, by } = message;
      const outcome = state.store.outcomes[id];
      if (outcome !== undefined) return [state, send(by, { type: "Outcome", id, atMs: outcome })];
      const group = groupOf({ ...context, self: by });
      const answers = { ...state.prepared[id], [group]: message };
      return decide({ ...state, prepared: { ...state.prepared, [id]: answers } }, id, context);
    },

    Outcome(state: State, { id, atMs }: Of<"Outcome">, context: MessageContext): Step {
      const writes = state.store.prepared[id]?.commit.writes;
      if (!writes) return [state];
      const logged: Logged = atMs === null ? { f: "abort", id } : { f: "commit", id, atMs, writes };
      return log(spanner, decided(state, id), logged, context);
    },

    /**
     * A participant has waited too long, or an older transaction waits for its locks. If there is no decision yet, the
     * coordinator aborts.
     */
    Inquire(state: State, { id }: Of<"Inquire">, context: MessageContext): Step {
      const { from } = context;
      const outcome = state.store.outcomes[id];
      if (outcome !== undefined) return [state, send(from, { type: "Outcome", id, atMs: outcome })];
      if (state.holding[id]?.phase === "decided") return [state];
      const asks: Of<"Prepared"> = { type: "Prepared", id, by: from, atMs: null };
      const answers = { ...state.prepared[id], [groupOf({ ...context, self: from })]: asks };
      return abort({ ...state, prepared: { ...state.prepared, [id]: answers } }, id, context);
    },

    /**
     * Handles timeouts: the leader releases the locks of a client that has not returned. A coordinator that still waits for
     * participants aborts (§4.2.1). A prepared participant asks the coordinator's group for the outcome.
     */
    checkTimeouts(state: State, context: Context): Step {
      const isLate = (atMs: number) => isAfter(state.now, atMs + spanner.options.transactionMs);
      const late = Object.values(state.holding).filter(({ arrivedMs }) => isLate(arrivedMs));
      const next = late
        .filter(({ phase }) => phase === "reading")
        .reduce((before, { transaction }) => release(before, transaction.id), state);
      const asks = Object.entries(state.store.prepared)
        .filter(([, { atMs }]) => isLate(atMs))
        .flatMap(([id, { commit }]) =>
          broadcast(coordinatorsOf(spanner, commit, context), { type: "Inquire", id }),
        );
      const asked: Step = [next, ...asks];
      const aborted = late
        .filter(({ phase }) => phase === "coordinating")
        .reduce<Step>(
          (step, { transaction }) => andThen(step, (before) => abort(before, transaction.id, context)),
          asked,
        );
      return andThen(aborted, (after) => retry(spanner, after, context, granted));
    },

    /**
     * Continues after a record is applied: sends an outcome to the client and the prepared participants, and releases the locks.
     */
    finish(state: State, logged: Logged, context: Context): Step {
      const { id } = logged;
      if (logged.f === "prepare") return [state, vote(logged.commit, logged.atMs, context)];
      const atMs = logged.f === "commit" ? logged.atMs : null;
      const { [id]: answers = {}, ...prepared } = state.prepared;
      const commit = state.holding[id]?.commit;
      const told: Step = [
        { ...release(state, id), prepared },
        ...(commit?.coordinator === groupOf(context) ? [tell(commit.transaction.client, id, atMs)] : []),
        ...Object.values(answers).map(({ by }) => send(by, { type: "Outcome", id, atMs })),
      ];
      // Without a lease it grants no locks. `checkTimeouts` retries the waiting requests once it has one again.
      return andThen(told, (next) => (isLeading(next) ? retry(spanner, next, context, granted) : [next]));
    },
  };
}

const isWaiting = ({ waiting }: State, id: string): boolean =>
  waiting.some(({ transaction }) => transaction.id === id);

const nothing = { locks: {}, phase: "decided", readMs: null, arrivedMs: 0 } as const;

const vote = ({ transaction: { id }, coordinatorAt }: Commit, atMs: number | null, { self }: Context) =>
  send(coordinatorAt, { type: "Prepared", id, by: self, atMs });

const tell = (client: NodeId, id: string, atMs: number | null) =>
  send(client, atMs === null ? { type: "Aborted", id } : { type: "Committed", id, atMs });
