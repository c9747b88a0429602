/** The symmetry of Raft's servers, if there are no clients and all servers vote from the start. */
import type { ExploreOptions } from "@lightcone/checkers";
import type { NodeId } from "@lightcone/simulation";
import type { Message } from "../../src/raft/messages.ts";
import { electionSafety, oneVote } from "../../src/raft/properties.ts";
import type { Durable, State } from "../../src/raft/state.ts";

type Rename = (node: NodeId) => NodeId;

const withRenamedVote = <Voter extends Durable>(voter: Voter, rename: Rename): Voter => ({
  ...voter,
  votedFor: voter.votedFor && rename(voter.votedFor),
});

export const symmetry: NonNullable<ExploreOptions<State>["symmetry"]> = {
  state: ({ leader, votes, leading, ...rest }, rename) => ({
    ...withRenamedVote(rest, rename),
    leader: leader && rename(leader),
    votes: votes.map(rename).sort(),
    leading: leading && {
      ...leading,
      progress: Object.fromEntries(
        Object.entries(leading.progress).map(([node, known]) => [rename(node), known]),
      ),
    },
  }),
  message: (message: Message) => message,
  durable: (durable: Durable, rename) => withRenamedVote(durable, rename),
  // Two monitors remember names: the leader by term, and the candidate by term and voter.
  memory(memory: Readonly<Record<string, NodeId>> | null, rename, monitor) {
    if (memory === null || (monitor !== electionSafety && monitor !== oneVote)) return memory;
    const renamedKey = (key: string) => key.split(" ").map(rename).join(" ");
    return Object.fromEntries(Object.entries(memory).map(([key, node]) => [renamedKey(key), rename(node)]));
  },
};
