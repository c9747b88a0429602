/** What a failed check says about a violation of one of Raft's properties. */
import type { NodeView, Properties, SceneEvent } from "@lightcone/simulation";
import { type Log, termAt } from "./log.ts";
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  oneChange,
  stateMachineSafety,
} from "./properties.ts";
import type { State } from "./state.ts";

type Event = SceneEvent<State>;

/** Leaves out the events of clients and traitors. */
const ofServers = (nodes: readonly NodeView<State>[], events: readonly Event[]) =>
  events.filter(({ node }) => nodes.some(({ id }) => id === node));

/** The first entry that was applied in these events and that the log lacks. */
function missingEntry(events: readonly Event[], log: Log, upTo = Infinity) {
  for (const { node, state } of events) {
    const first = 1 + Math.max(log.base.index, state.log.base.index);
    for (let index = first; index <= Math.min(state.lastApplied, upTo); index++) {
      const term = termAt(state.log, index);
      if (term !== termAt(log, index)) return { node, index, term };
    }
  }
  return undefined;
}

const entryWords = (term: number | null) =>
  term === null ? "an entry beyond the end of its log" : `an entry from term ${term}`;

export const explain: NonNullable<Properties<State>["explain"]> = {
  [electionSafety](nodes, { node, state, past }) {
    const rival = ofServers(nodes, past).find(
      (event) => event.node !== node && event.state.leading && event.state.term === state.term,
    )!;
    const both = `${rival.node} and ${node} are both elected leader of term ${state.term}`;
    const voters = state.votes.filter((voter) => rival.state.votes.includes(voter));
    if (voters.length === 0) return `${both}.`;
    return { says: `${both}, because ${voters.join(" and ")} voted for both.`, node: voters[0] };
  },
  [leaderAppendOnly]: (_, { node, state }) =>
    `${node} loses an entry of its own log in term ${state.term}, although it was elected to lead that term.`,
  [leaderCompleteness](nodes, { node, state, past }) {
    const earlier = ofServers(nodes, past).filter((event) => event.state.term < state.term);
    const lost = missingEntry(earlier, state.log);
    return (
      lost &&
      `${lost.node} has committed ${entryWords(lost.term)} at index ${lost.index}, but ${node} leads term ${state.term} without it.`
    );
  },
  [stateMachineSafety](nodes, { node, state, past }) {
    const other = missingEntry(ofServers(nodes, past), state.log, state.lastApplied);
    if (!other) return undefined;
    const own = entryWords(termAt(state.log, other.index));
    return `At index ${other.index}, ${other.node} has committed ${entryWords(other.term)}, but ${node} treats ${own} as committed.`;
  },
  [logMatching]: (_, { node }) =>
    `${node} and another server have an entry with the same index and term, but their logs up to there differ.`,
  [oneChange]: (_, { node }) => `${node} changes the members again before the last change is committed.`,
};
