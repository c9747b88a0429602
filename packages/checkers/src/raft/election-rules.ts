/** The rules of elections: sections 5.1, 5.2 and 5.4.1 of the Raft paper. */
import type { NodeId } from "@lightcone/simulation";
import type { Change, Ledger, Rule } from "./ledger.ts";

const votersFor = (votes: ReadonlyMap<NodeId, NodeId>, candidate: NodeId): NodeId[] =>
  [...votes.keys()].filter((voter) => votes.get(voter) === candidate).sort();

const isElected = ({ before, after }: Change): boolean =>
  after.role === "leader" && (before.role !== "leader" || before.term !== after.term);

/** The server that this step votes for. Some designs note a known leader as their vote, which decides nothing. */
function newVote({ before, after, isRestart }: Change, ledger: Ledger): NodeId | null {
  const isOld = isRestart || (before.term === after.term && before.votedFor === after.votedFor);
  return isOld || after.votedFor === ledger.election(after.term).leader ? null : after.votedFor;
}

export const electionRules: Readonly<Record<string, Rule>> = {
  "terms never decrease": ({ node, before, after, isRestart }) =>
    isRestart || after.term >= before.term
      ? null
      : `${node} went back from term ${before.term} to term ${after.term}.`,

  "a server keeps its vote for the whole term"(change, ledger) {
    const { node, before, after, isRestart } = change;
    if (isRestart || before.term !== after.term || before.votedFor === null) return null;
    if (after.votedFor !== null && newVote(change, ledger) === null) return null;
    const second =
      after.votedFor === null ? "cleared its vote, so it could vote again" : `voted for ${after.votedFor}`;
    return `In term ${after.term}, ${node} voted for ${before.votedFor} and then ${second}.`;
  },

  "votes go to candidates of the same term"(change, ledger) {
    const { node, before, after } = change;
    const vote = newVote(change, ledger);
    if (vote === null || ledger.election(after.term).candidates.has(vote)) return null;
    const origin = before.votedFor === vote ? ` It had the same vote in term ${before.term}.` : "";
    return `${node} has a vote for ${vote} in term ${after.term}, but ${vote} has not been a candidate in that term.${origin}`;
  },

  "votes go to candidates whose logs are up to date"(change, ledger) {
    const { node, before, after } = change;
    const vote = newVote(change, ledger);
    const theirs = vote === null ? undefined : ledger.election(after.term).candidates.get(vote);
    if (!theirs) return null;
    const own = ledger.endOf(before);
    if ((theirs.term - own.term || theirs.index - own.index) >= 0) return null;
    const ending = theirs.index === 0 ? "is empty" : `ends with entry ${theirs.index} of term ${theirs.term}`;
    return `${node} voted for ${vote}, whose log ${ending}. Its own log is more up to date: it ends with entry ${own.index} of term ${own.term}.`;
  },

  "a term has at most one leader"({ node, after }, ledger) {
    const { leader } = ledger.election(after.term);
    return after.role === "leader" && leader !== node
      ? `${leader} and ${node} both became leader of term ${after.term}.`
      : null;
  },

  "votes that count survive restarts"(change, { elections, majority, size }) {
    // A single server elects itself before its write is on disk, and has told nobody.
    if (size === 1 || !(change.isRestart || isElected(change))) return null;
    for (const [term, { leader, votes, lostVotes }] of elections) {
      if (leader === null || lostVotes.size === 0) continue;
      const kept = votersFor(votes, leader);
      const lost = votersFor(lostVotes, leader).filter((voter) => !kept.includes(voter));
      if (kept.length < majority && kept.length + lost.length >= majority)
        return `${lost[0]} voted for ${leader} in term ${term} and restarted without that vote, and too few of the votes that made ${leader} leader survive. The term and the vote must be on disk before any message depends on them.`;
    }
    return null;
  },

  "a leader has the votes of a majority"(change, ledger) {
    if (!isElected(change)) return null;
    const { node, after } = change;
    const voters = votersFor(ledger.election(after.term).votes, node);
    if (voters.length >= ledger.majority) return null;
    const who = voters.length === 0 ? "no server" : `only ${voters.join(", ")}`;
    return `${node} became leader of term ${after.term}, but ${who} voted for it in that term. It needs ${ledger.majority} of ${ledger.size} servers.`;
  },

  "a leader has all entries committed in earlier terms"(change, ledger) {
    if (!isElected(change)) return null;
    const { node, after } = change;
    const index = ledger.commits.findLastIndex(({ term }) => term < after.term) + 1;
    if (index === 0 || ledger.hasCommitted(after, index)) return null;
    return `${node} became leader of term ${after.term} without entry ${index}, which was committed in term ${ledger.commits[index - 1]!.term}.`;
  },
};
