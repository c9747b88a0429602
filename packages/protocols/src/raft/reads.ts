/**
 * Reads that bypass the log — Ongaro's thesis (2014), §6.4. The leader must know that it still leads (a quorum answered a round
 * that began after the request, or its lease is valid), and its machine must have applied every entry committed before the read.
 */
import type { Context } from "@lightcone/simulation";
import { reply } from "./messages.ts";
import { answeredRound, sendRound } from "./rounds.ts";
import { type Leading, type Raft, type Read, type State, type Step } from "./state.ts";

/** How long a lease lasts on the leader's clock if every clock's rate is within rho of true time. */
export const leaseMs = ({ electionMs: [shortest], rho }: Raft["options"]): number =>
  (shortest * (1 - rho)) / (1 + rho);

export function read(raft: Raft, state: State, id: string, operation: unknown, context: Context): Step {
  const { leading } = state;
  if (!leading) return [state];
  // Earlier leaders' committed entries come before the first entry of this term, so the read waits for that entry.
  const index = raft.rules.readIndex(state.commitIndex, leading.first);
  // After TimeoutNow another server may be elected despite the lease (thesis, §6.4.1).
  const isHeld =
    raft.options.reads === "lease" && !leading.hasHandedOver && context.clock < leading.heldUntil;
  if (!raft.rules.readsWait || (isHeld && state.lastApplied >= index))
    return [state, answer(raft, state, { id, operation })];
  const pending: Read = { id, operation, index, round: leading.round + 1 };
  return sendRound(raft, { ...state, leading: { ...leading, reads: [...leading.reads, pending] } }, context);
}

/** Answers the reads that are ready, and renews the lease. */
export function confirm(raft: Raft, state: State, context: Context): Step {
  const { leading } = state;
  if (!leading || (leading.reads.length === 0 && raft.options.reads !== "lease")) return [state];
  const round = answeredRound(state, leading, context);
  const isReady = (pending: Read) => pending.round <= round && pending.index <= state.lastApplied;
  const ready = leading.reads.filter(isReady);
  const left = leading.reads.filter((pending) => !isReady(pending));
  const heldUntil = renewed(raft, leading, round);
  const isSame = ready.length === 0 && heldUntil === leading.heldUntil;
  return [
    isSame ? state : { ...state, leading: { ...leading, heldUntil, reads: left } },
    ...ready.map((pending) => answer(raft, state, pending)),
  ];
}

const renewed = ({ options }: Raft, { probe, heldUntil }: Leading, round: number): number =>
  options.reads === "lease" && probe.round > 0 && round >= probe.round
    ? probe.sentAt + leaseMs(options)
    : heldUntil;

const answer = ({ options }: Raft, { machine }: State, { id, operation }: Pick<Read, "id" | "operation">) =>
  reply(id, options.machine.apply(machine, operation)[1]);
