/**
 * Leader leases (§4.1.1 and appendix A): a leader needs the votes of a majority. Each vote lasts 10 s, and until then the replica
 * votes for no other candidate. So the leases of two leaders are disjoint in true time, as long as TrueTime is right.
 */
import type { NodeId, TimeInterval } from "@lightcone/simulation";
import { isAfter, isBefore } from "./true-time.ts";

/** A node and the number of its starts. After a restart it is a different candidate, because it has forgotten its lease. */
export type Candidate = string;

export type Vote = { readonly to: Candidate; readonly endsMs: number };
/** A lease interval, computed by its leader. */
export type Held = { readonly by: Candidate; readonly startMs: number; readonly endMs: number };

export type Lease = {
  readonly vote: Vote | null; //                         this replica's last vote, on disk
  readonly votes: Readonly<Record<NodeId, number>>; //   votes for itself: TT.now().earliest when it requested them
  readonly held: Held | null; //                         its current or last lease
};

export const noLease: Lease = { vote: null, votes: {}, held: null };

/** The single-vote rule: a replica votes for another candidate only after its last vote has expired. */
export const mayVote = (last: Vote | null, candidate: Candidate, now: TimeInterval): boolean =>
  last === null || last.to === candidate || isAfter(now, last.endsMs);

export const voteFor = (to: Candidate, { latestMs }: TimeInterval, leaseMs: number): Vote => ({
  to,
  endsMs: latestMs + leaseMs,
});

export const isHeld = ({ held }: Lease, now: TimeInterval): boolean =>
  held !== null && isBefore(now, held.endMs);

type Ballots = { readonly by: Candidate; readonly group: readonly NodeId[]; readonly leaseMs: number };

/** Adds a vote. With a majority the lease begins, and it lasts until the votes no longer make a majority. */
export function withVote(
  lease: Lease,
  from: NodeId,
  askedMs: number,
  now: TimeInterval,
  { by, group, leaseMs }: Ballots,
): Lease {
  const { vote, held } = lease;
  const votes = { ...lease.votes, [from]: Math.max(askedMs, lease.votes[from] ?? askedMs) };
  const newestFirst = Object.values(votes).sort((a, b) => b - a);
  const last = newestFirst.find((_, i) => 2 * (i + 1) > group.length); // the oldest vote of a majority
  if (last === undefined || !isBefore(now, last + leaseMs)) return { vote, votes, held };
  const startMs = isHeld(lease, now) ? held!.startMs : now.latestMs;
  return { vote, votes, held: { by, startMs, endMs: last + leaseMs } };
}
