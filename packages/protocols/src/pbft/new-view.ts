/**
 * The proposals with which a new view begins. They follow from 2f + 1 view changes, so every replica can check them
 * (Castro and Liskov 1999, §4.4).
 */
import type { Context } from "@lightcone/simulation";
import { digestOfRequest, isProper, isValidChange, primaryOf, quorumOf } from "./certificates.ts";
import type { Certificate, NewView, Pbft, Proof, Request, Rules, Seq, View, ViewChange } from "./state.ts";

/** The latest checkpoint that any of them proves: min-s in the paper. */
export function lastStable(changes: readonly ViewChange[]): { readonly seq: Seq; readonly proof: Proof } {
  return changes.reduce<{ seq: Seq; proof: Proof }>(
    (last, { value }) => (value.stable > last.seq ? { seq: value.stable, proof: value.proof } : last),
    { seq: 0, proof: [] },
  );
}

/**
 * The view in which a request was prepared.
 *
 * @example
 * const _run = simulate(pbft(), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: authenticatedByzantine({ f: 1 }) }),
 *   workload: pbftClients({ clients: 1, operations: 1, operation: (n) => ({ f: "write", value: n }) }),
 *   until: { timeMs: 200 },
 * });
 * Object.values(_run.worldAt(_run.metrics.events - 1).nodes[0]!.state!.prepared).map(viewOf);
 */
export const viewOf = ({ proposal }: Certificate): View => proposal.vote.value.view;
const seqOf = ({ proposal }: Certificate): Seq => proposal.vote.value.seq;

/**
 * The request that was prepared in the latest view, or the null request if none was. If a request was committed
 * anywhere, f + 1 correct replicas had prepared it, and any 2f + 1 replicas include one of them.
 */
export function latest(known: readonly Certificate[]): Request | null {
  const view = Math.max(...known.map(viewOf));
  return known.find((certificate) => viewOf(certificate) === view)?.proposal.request ?? null;
}

/** The requests of the paper's set O, from sequence number min-s + 1 on. */
export function toPropose({ takesOver }: Rules, changes: readonly ViewChange[]): readonly (Request | null)[] {
  const { seq: min } = lastStable(changes);
  const all = changes.flatMap(({ value }) => value.prepared);
  const max = Math.max(min, ...all.map(seqOf));
  return Array.from({ length: max - min }, (_, i) =>
    takesOver(all.filter((certificate) => seqOf(certificate) === min + 1 + i)),
  );
}

/** Whether these are valid view changes of 2f + 1 replicas for this view. */
export const isEnough = (
  pbft: Pbft,
  changes: readonly ViewChange[],
  view: View,
  context: Pick<Context, "cluster">,
): boolean =>
  new Set(changes.map(({ by }) => by)).size >= quorumOf(pbft, context) &&
  changes.every((change) => change.value.to === view && isValidChange(pbft, change, context));

export function isValidNewView(
  pbft: Pbft,
  { by, value }: NewView,
  context: Pick<Context, "cluster">,
): boolean {
  const { view, changes, proposals } = value;
  if (by !== primaryOf(view, context)) return false;
  if (!pbft.rules.checksNewView) return true;
  const { seq: min } = lastStable(changes);
  const due = toPropose(pbft.rules, changes);
  return (
    isEnough(pbft, changes, view, context) &&
    proposals.length === due.length &&
    proposals.every((proposal, i) => {
      const { vote } = proposal;
      const isInPlace = vote.value.view === view && vote.value.seq === min + 1 + i;
      return isInPlace && isProper(proposal, context) && vote.value.digest === digestOfRequest(due[i]!);
    })
  );
}
