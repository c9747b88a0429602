/**
 * The voters and their quorums, also with two sets of voters at once (joint consensus) — Ongaro & Ousterhout (2014), §6; Ongaro,
 * "Consensus: bridging theory and practice", Stanford 2014, ch. 4.
 */
import type { NodeId } from "@lightcone/simulation";

export type Configuration = {
  readonly voters: readonly NodeId[]; //              sorted
  readonly outgoing: readonly NodeId[] | null; //     in joint consensus the old voters, who must also agree
  readonly learners: readonly NodeId[]; //            receive the log without a vote
};

/**
 * A server that is listed twice still has one vote.
 *
 * @example
 * configurationOf(["A", "B", "C"], ["D"]);
 */
export const configurationOf = (
  voters: readonly NodeId[],
  learners: readonly NodeId[] = [],
): Configuration => ({
  voters: [...new Set(voters)].sort(),
  outgoing: null,
  learners: [...new Set(learners)].sort(),
});

/** All servers that receive the log, sorted. */
export const membersOf = ({ voters, outgoing, learners }: Configuration): readonly NodeId[] =>
  [...new Set([...voters, ...(outgoing ?? []), ...learners])].sort();

export const isVoter = ({ voters, outgoing }: Configuration, node: NodeId): boolean =>
  voters.includes(node) || (outgoing?.includes(node) ?? false);

const groupsOf = ({ voters, outgoing }: Configuration): readonly (readonly NodeId[])[] =>
  outgoing ? [voters, outgoing] : [voters];

/** Whether the nodes include a majority of the voters; in joint consensus, a majority of the old and of the new voters. */
export const isQuorum = (nodes: readonly NodeId[], configuration: Configuration): boolean =>
  groupsOf(configuration).every(
    (voters) => 2 * voters.filter((voter) => nodes.includes(voter)).length > voters.length,
  );

/** The highest number that a quorum has reached. With each voter's match index, this is the index to commit. */
export const reachedByQuorum = (reached: (voter: NodeId) => number, configuration: Configuration): number =>
  Math.min(
    ...groupsOf(configuration).map((voters) => {
      const descending = voters.map(reached).sort((a, b) => b - a);
      return descending[Math.floor(voters.length / 2)] ?? 0;
    }),
  );

/** Whether the two differ in at most one voter, so that every majority of one overlaps every majority of the other. */
export const differByOne = (a: Configuration, b: Configuration): boolean => {
  const added = b.voters.filter((voter) => !a.voters.includes(voter));
  const removed = a.voters.filter((voter) => !b.voters.includes(voter));
  return added.length + removed.length <= 1;
};
