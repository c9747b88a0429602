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

function isMajority(nodes: readonly NodeId[], voters: readonly NodeId[]): boolean {
  let count = 0;
  for (const voter of voters) if (nodes.includes(voter)) count++;
  return 2 * count > voters.length;
}

/** Whether the nodes include a majority of the voters; in joint consensus, a majority of the old and of the new voters. */
export const isQuorum = (nodes: readonly NodeId[], { voters, outgoing }: Configuration): boolean =>
  isMajority(nodes, voters) && (!outgoing || isMajority(nodes, outgoing));

function reachedByMajority(reached: (voter: NodeId) => number, voters: readonly NodeId[]): number {
  const numbers = [...voters].map(reached);
  let highest: number | undefined;
  for (const number of numbers) {
    const count = numbers.reduce((sum, other) => (other >= number ? sum + 1 : sum), 0);
    if (2 * count > numbers.length) highest = Math.max(highest ?? number, number);
  }
  return highest ?? 0;
}

/** The highest number that a quorum has reached. With each voter's match index, this is the index to commit. */
export const reachedByQuorum = (
  reached: (voter: NodeId) => number,
  { voters, outgoing }: Configuration,
): number =>
  Math.min(reachedByMajority(reached, voters), outgoing ? reachedByMajority(reached, outgoing) : Infinity);

/** Whether the two differ in at most one voter, so that every majority of one overlaps every majority of the other. */
export const differByOne = (a: Configuration, b: Configuration): boolean => {
  const added = b.voters.filter((voter) => !a.voters.includes(voter));
  const removed = a.voters.filter((voter) => !b.voters.includes(voter));
  return added.length + removed.length <= 1;
};
