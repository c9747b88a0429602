import { Mistake, type NodeId } from "@lightcone/simulation";
import type { raft } from "./raft.ts";
import { currentConfiguration, type State } from "./state.ts";

type RaftProtocol = ReturnType<typeof raft>;

/**
 * The same Raft without its first election: the run begins when `leader` has just won term 1. If the servers run
 * different `versions`, give each the same leader.
 *
 * @example
 * simulate(withLeader(raft(), "A"), {
 *   nodes: 3,
 *   model: steady({ latencyMs: 10 }),
 *   requests: [{ client: "Ann", atMs: 5, at: "A", operation: { f: "write", value: "x" } }],
 *   until: { timeMs: 70 },
 * });
 */
export function withLeader(protocol: RaftProtocol, leader: NodeId): RaftProtocol {
  return {
    ...protocol,
    init(context) {
      const [fresh, ...timers] = protocol.init(context);
      const { voters } = currentConfiguration(fresh);
      if (!voters.includes(leader))
        throw new Mistake(`withLeader got the leader ${leader}. Choose a voter: ${voters.join(", ")}.`);
      const state: State = { ...fresh, term: 1, votedFor: leader };
      if (context.self !== leader) return [{ ...state, leader }, ...timers];
      const supporters = voters.filter((voter) => voter !== leader).slice(0, Math.floor(voters.length / 2));
      // The leader's own vote completes the majority, so it starts as it does after any election.
      return protocol.onMessage.RequestVoteReply(
        { ...state, role: "candidate", votes: supporters },
        { type: "RequestVoteReply", term: 1, granted: true },
        {
          ...context,
          from: leader,
          // Only leases read the clock, and a model may have none.
          get clock() {
            return context.clock;
          },
        },
      );
    },
  };
}
