/** Raft's properties — Ongaro & Ousterhout (2014), Figure 3, and a few more. They must hold after every event. */
import type { Monitor, NodeId, NodeView, Protocol } from "@lightcone/simulation";
import { cached } from "../cached.ts";
import { ofEachPair } from "../each-pair.ts";
import { contains, entryAt, lastOf, type Log, termAt } from "./log.ts";
import type { Message, Timer } from "./messages.ts";
import type { State } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "onStep" | "monitors" | "sometimes">;
type Nodes = readonly NodeView<State>[];

export const electionSafety = "Election Safety: at most one leader is elected in a term";
export const leaderAppendOnly = "Leader Append-Only: a leader never overwrites or deletes entries in its log";
export const logMatching = "Log Matching: logs that agree on an entry agree on all before it";
export const leaderCompleteness =
  "Leader Completeness: an entry committed in a term is in the logs of the leaders of all later terms";
export const stateMachineSafety = "State Machine Safety: no two servers apply different entries at one index";
export const oneVote = "a server's vote counts for one candidate in a term";
export const noWayBack =
  "terms and commit indices never go back, and nothing is applied that is not committed";
export const oneChange = "a leader begins no change of the configuration before the last one is committed";
/** This is a property of the clients' history, not of the servers' states. A linearizability checker judges it. */
export const linearizable = "clients see one register";

const find = (nodes: Nodes, id: NodeId): State => nodes.find((node) => node.id === id)!.state;

/** The elected leader of each term; null once a term had two. */
type Elected = Readonly<Record<number, NodeId>> | null;

const elected: Monitor<State, Elected> = {
  init: {},
  step(memory, { node }, nodes) {
    const { leading, term } = find(nodes, node);
    if (!leading || memory === null || memory[term] === node) return memory;
    return memory[term] === undefined ? { ...memory, [term]: node } : null;
  },
  holds: (memory) => memory !== null,
};

/** The candidate that counted each vote, by term and voter; null once a vote counted for two. */
type Votes = Readonly<Record<string, NodeId>> | null;

/** A candidate's own vote is on disk before it asks for others. Until it has another vote, a crash may erase its own. */
const hasOthersVotes = ({ role, votes }: State): boolean =>
  (role === "candidate" || role === "leader") && votes.length > 1;

function addVotes(voters: readonly NodeId[], memory: NonNullable<Votes>, term: number, node: NodeId): Votes {
  const keys = voters.map((voter) => `${term} ${voter}`);
  const fresh = keys.filter((key) => memory[key] !== node);
  if (fresh.some((key) => memory[key] !== undefined)) return null;
  return fresh.length === 0 ? memory : { ...memory, ...Object.fromEntries(fresh.map((key) => [key, node])) };
}
const count = cached(addVotes);

const votes: Monitor<State, Votes> = {
  init: {},
  step(memory, { node }, nodes) {
    const state = find(nodes, node);
    return memory === null || !hasOthersVotes(state) ? memory : count(state.votes, memory, state.term, node);
  },
  holds: (memory) => memory !== null,
};

/** The applied entries by index: the term of each, and `since`, the term in which a server first applied it. */
type Applied = {
  readonly entries: Readonly<Record<number, { readonly term: number; readonly since: number }>>;
  readonly isBroken: boolean;
};

function remember(log: Log, memory: Applied, lastApplied: number, since: number): Applied {
  let { entries, isBroken } = memory;
  for (let index = log.base.index + 1; index <= lastApplied; index++) {
    const term = termAt(log, index)!;
    const known = entries[index];
    if (known === undefined) entries = { ...entries, [index]: { term, since } };
    else if (known.term !== term) isBroken = true;
  }
  return entries === memory.entries && isBroken === memory.isBroken ? memory : { entries, isBroken };
}

const nothingApplied: Applied = { entries: {}, isBroken: false };

const withApplied = cached(remember);

const applied: Monitor<State, Applied> = {
  init: nothingApplied,
  step(memory, { node }, nodes) {
    const { log, lastApplied, term } = find(nodes, node);
    return withApplied(log, memory, lastApplied, term);
  },
  holds: ({ isBroken }) => !isBroken,
};

/** Whether a leader's log has every entry that was committed in an earlier term. */
const hasAll = ({ entries }: Applied, log: Log, now: number): boolean =>
  Object.keys(entries)
    .map(Number)
    .every((index) => entries[index]!.since >= now || contains(log, { index, term: entries[index]!.term }));

function checkCompleteness(log: Log, memory: Applied, lastApplied: number, term: number, leads: boolean) {
  const known = remember(log, memory, lastApplied, term);
  const isBroken = memory.isBroken || (leads && !hasAll(known, log, term));
  return isBroken === known.isBroken ? known : { ...known, isBroken };
}
const withCompleteness = cached(checkCompleteness);

const complete: Monitor<State, Applied> = {
  init: nothingApplied,
  step(memory, { node }, nodes) {
    const { log, lastApplied, term, leading } = find(nodes, node);
    return withCompleteness(log, memory, lastApplied, term, leading !== null);
  },
  holds: ({ isBroken }) => !isBroken,
};

/**
 * Whether two logs are identical up to the last entry with the same index and term. Copies of an entry are often the same object.
 */
function match(a: Log, b: Log): boolean {
  if (a === b) return true;
  const first = Math.max(a.base.index, b.base.index) + 1;
  let index = Math.min(lastOf(a).index, lastOf(b).index);
  while (index >= first && termAt(a, index) !== termAt(b, index)) index--;
  for (; index >= first; index--) {
    const [one, other] = [entryAt(a, index), entryAt(b, index)];
    if (one !== other && JSON.stringify(one) !== JSON.stringify(other)) return false;
  }
  return true;
}

const configurationsIn = ({ log }: State): readonly number[] =>
  log.entries
    .map((_, i) => log.base.index + i + 1)
    .filter((index) => entryAt(log, index)!.command.type === "Configuration");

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
      (contains(after.log, lastOf(before.log)) && match(before.log, after.log)),
    [oneChange](before, { kind }, after) {
      if (kind === "restart" || after.leading === null || before.log === after.log) return true;
      const last = lastOf(before.log).index;
      const all = configurationsIn(after);
      return (
        all.every((index) => index <= last) ||
        all.every((index) => index > last || index <= after.commitIndex)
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
