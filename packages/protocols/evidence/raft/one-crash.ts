/** Explorations of Raft as it is, with its disk and all its messages, in which any server may crash at any moment. */
import type { ExploreOptions } from "@lightcone/checkers";
import { asynchronous, crashRecovery, crashStop, type NodeView, systemModel } from "@lightcone/simulation";
import { raft, standardRules } from "../../src/raft/raft.ts";
import type { Rules, State } from "../../src/raft/state.ts";

export type Scope = {
  readonly nodes: number;
  /** The highest term. */
  readonly terms: number;
  /** How many elections start in a run, at any servers. */
  readonly elections: number;
  /** Whether the crashed server can restart from its disk. */
  readonly restarts: boolean;
  /** Whether only the leader of the first term crashes, and later terms start only after that. It needs `restarts: false`. */
  readonly isFailover?: boolean;
};

const failover = {
  "only the first leader crashes": (nodes: readonly NodeView<State>[]) =>
    nodes.every(({ up, state }) => up || (state.role === "leader" && state.term === 1)),
  "a later term starts only after the crash": (nodes: readonly NodeView<State>[]) =>
    nodes.some(({ up }) => !up) || nodes.every(({ state }) => state.term <= 1),
};

/** A new leader appends an entry to its log and replicates it, so no client is needed to commit one. */
export const oneCrash = ({
  nodes,
  terms,
  elections,
  restarts,
  isFailover,
}: Scope): ExploreOptions<State> => ({
  nodes,
  model: systemModel({ timing: asynchronous(), failures: (restarts ? crashRecovery : crashStop)({ f: 1 }) }),
  bounds: {
    ...(isFailover && { within: failover }),
    timers: {
      [`it starts an election, up to term ${terms}`]: ({ state }: NodeView<State>, { name }) =>
        name === "election" && state.term < terms,
    },
    timeouts: elections,
    crashes: 1,
    cuts: false,
  },
});

/** Raft with one more `sometimes` property, which shows that a scope is wide enough for a commit around the crash. */
export function committing({ terms }: Scope, rules: Rules = standardRules) {
  const protocol = raft({}, rules);
  const hasCommitted = ({ up, state }: NodeView<State>) =>
    up && state.leading !== null && state.term === terms && state.commitIndex >= terms;
  const sometimes = {
    ...protocol.sometimes,
    "a server is down, and the leader of the last term has committed an entry of each term": (
      nodes: readonly NodeView<State>[],
    ) => nodes.some(({ up }) => !up) && nodes.some(hasCommitted),
  };
  return { ...protocol, sometimes };
}
