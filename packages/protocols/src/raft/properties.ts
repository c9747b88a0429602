/** Raft's properties — Ongaro & Ousterhout (2014), Figure 3, and a few more. They must hold after every event. */
import type { NodeId, Protocol } from "@lightcone/simulation";
import { appended, nodeMonitor, sharedPrefix } from "../shared/changes.ts";
import { ofEachPair } from "../shared/each-pair.ts";
import { contains, entryAt, lastOf, type Log, termAt } from "./log.ts";
import type { Message, Timer } from "./messages.ts";
import type { State } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "onStep" | "monitors" | "sometimes">;

export const electionSafety = "Election Safety: at most one leader is elected in a term";
export const leaderAppendOnly = "Leader Append-Only: a leader never overwrites or deletes entries in its log";
export const logMatching = "Log Matching: logs that agree on an entry agree on all before it";
export const leaderCompleteness =
  "Leader Completeness: an entry committed in a term is in the logs of the leaders of all later terms";
export const stateMachineSafety = "State Machine Safety: no two servers apply different entries at one index";
export const oneVote = "a server's vote counts for one candidate in a term";
const noWayBack = "terms and commit indices never go back, and nothing is applied that is not committed";
export const oneChange = "a leader begins no change of the configuration before the last one is committed";
/** This is a property of the clients' history, not of the servers' states. A linearizability checker judges it. */
export const linearizable = "clients see one register";

/** Remembers the elected leader of each term. */
const elected = nodeMonitor<State, Readonly<Record<number, NodeId>>>(
  {},
  (leaders, { leading, term }, _, node) => {
    if (!leading || leaders[term] === node) return leaders;
    return leaders[term] === undefined ? { ...leaders, [term]: node } : null;
  },
);

/** A candidate's own vote is on disk before it asks for others. Until it has another vote, a crash may erase its own. */
const hasOthersVotes = ({ role, votes }: State): boolean =>
  (role === "candidate" || role === "leader") && votes.length > 1;

const haveSameVotes = (a: State, b: State) => a.votes === b.votes && a.term === b.term && a.role === b.role;

/** Remembers the candidate that counted each vote, by term and voter. */
const votes = nodeMonitor<State, Readonly<Record<string, NodeId>>>({}, (counted, state, earlier, node) => {
  if (!hasOthersVotes(state) || (earlier && haveSameVotes(earlier.state, state))) return counted;
  const fresh = state.votes.map((voter) => `${state.term} ${voter}`).filter((key) => counted[key] !== node);
  if (fresh.some((key) => counted[key] !== undefined)) return null;
  return fresh.length === 0
    ? counted
    : { ...counted, ...Object.fromEntries(fresh.map((key) => [key, node])) };
});

/** The index up to which a log has not changed. */
const unchanged = (earlier: Log | undefined, log: Log): number =>
  earlier?.base === log.base ? log.base.index + sharedPrefix(earlier.entries, log.entries) : 0;

/**
 * The applied entries by index: the term of each, and `since`, the term in which a server first applied it. An entry is
 * null if no server was seen with it, because it went into a snapshot at once.
 */
type Applied = readonly ({ readonly term: number | null; readonly since: number } | null)[];

/** The first index that a server has applied or replaced since an earlier state. */
const firstNew = ({ log }: State, earlier?: State): number =>
  1 + Math.max(log.base.index, Math.min(earlier?.lastApplied ?? 0, unchanged(earlier?.log, log)));

function remember(known: Applied, { log, lastApplied, term: since }: State, first: number): Applied {
  let all = known;
  for (let index = first; index <= lastApplied; index++) {
    if (known[index]) continue;
    const entry = { term: termAt(log, index), since };
    while (all.length < index) all = appended(all, [null]);
    all = index < all.length ? all.with(index, entry) : appended(all, [entry]);
  }
  return all;
}

const applied = nodeMonitor<State, Applied>([], (memory, state, earlier) => {
  const first = firstNew(state, earlier?.state);
  const known = remember(memory, state, first);
  for (let index = first; index <= state.lastApplied; index++)
    if (known[index]!.term !== termAt(state.log, index)) return null;
  return known;
});

/** A leader's log must have every entry that was committed in an earlier term. */
const complete = nodeMonitor<State, Applied>([], (memory, state, earlier) => {
  const { log, term, leading } = state;
  const known = remember(memory, state, firstNew(state, earlier?.state));
  if (!leading) return known;
  // The entries that this step has added to the memory are of the leader's own term.
  const checked =
    earlier?.state.leading && earlier.state.term === term
      ? Math.min(unchanged(earlier.state.log, log), sharedPrefix(earlier.memory, memory))
      : 0;
  for (let index = Math.max(checked, log.base.index); index < memory.length; index++) {
    const entry = memory[index];
    if (entry && entry.since < term && termAt(log, index) !== entry.term) return null;
  }
  return known;
});

/**
 * Whether two logs are identical up to the last entry with the same index and term, given two earlier ones that were. Copies of
 * an entry are often the same object.
 */
function match(a: Log, b: Log, earlierA?: Log, earlierB?: Log): boolean {
  const checked = Math.min(unchanged(earlierA, a), unchanged(earlierB, b));
  const first = Math.max(a.base.index + 1, b.base.index + 1, checked);
  let index = Math.min(lastOf(a).index, lastOf(b).index);
  while (index >= first && termAt(a, index) !== termAt(b, index)) index--;
  for (; index >= first; index--) {
    const one = entryAt(a, index);
    const other = entryAt(b, index);
    if (one !== other && JSON.stringify(one) !== JSON.stringify(other)) return false;
  }
  return true;
}

/** Whether a log has a configuration after the first index, up to the second. */
const hasConfiguration = ({ base, entries }: Log, after: number, upTo: number): boolean =>
  entries
    .slice(Math.max(0, after - base.index), Math.max(0, upTo - base.index))
    .some(({ command }) => command.type === "Configuration");

export const properties: Properties = {
  always: {
    [logMatching]: ofEachPair(({ log }: State) => log, match),
  },

  onStep: {
    [leaderAppendOnly]: (before, { kind }, after) =>
      kind === "restart" ||
      before.leading === null ||
      before.log === after.log ||
      before.term !== after.term ||
      (contains(after.log, lastOf(before.log)) && match(before.log, after.log, before.log, before.log)),
    [oneChange](before, { kind }, after) {
      if (kind === "restart" || after.leading === null || before.log === after.log) return true;
      const last = lastOf(before.log).index;
      return (
        !hasConfiguration(after.log, last, Infinity) || !hasConfiguration(after.log, after.commitIndex, last)
      );
    },
    [noWayBack]: (before, { kind }, after) =>
      after.lastApplied <= after.commitIndex &&
      (kind === "restart" || (after.term >= before.term && after.commitIndex >= before.commitIndex)),
  },

  monitors: {
    [electionSafety]: elected,
    [oneVote]: votes,
    [stateMachineSafety]: applied,
    [leaderCompleteness]: complete,
  },

  sometimes: {
    "a leader is elected": (nodes) => nodes.some(({ state }) => state.leading !== null),
    "an entry is applied": (nodes) => nodes.some(({ state }) => state.lastApplied > 0),
  },
};
