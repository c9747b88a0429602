import { judge, overInputs } from "lightcone/checkers/judge";
import { type Options, raft, type Scene, standardRules, type State } from "lightcone/protocols/raft";

/** With one entry in a message, an old entry can reach a follower without the leader's no-op. */
const _options = { batch: 1 };

const _sizeOf = ({ snapshot }: State) => snapshot.configuration.voters.length;
const _copiesOf = ({ leading }: State, index: number) =>
  1 + Object.values(leading?.progress ?? {}).filter(({ match }) => match >= index).length;
const _hasMajority = (leader: State, index: number) => 2 * _copiesOf(leader, index) > _sizeOf(leader);

/** Commits up to the last entry that the rule allows. All entries are no-ops, so applying them changes nothing. */
function _commit<Effects extends readonly unknown[]>([state, ...effects]: readonly [State, ...Effects]) {
  const isAllowed = ({ term }: { term: number }, i: number) =>
    i >= state.commitIndex && commitsEntry(_copiesOf(state, i + 1), _sizeOf(state), term, state.term);
  const index = state.leading ? 1 + state.log.entries.findLastIndex(isAllowed) : 0;
  return [index > 0 ? { ...state, commitIndex: index, lastApplied: index } : state, ...effects] as const;
}

function _committingWith(options: Partial<Options>): Partial<RaftProtocol["onMessage"]> {
  const { onMessage: idle } = raft(options, { ...standardRules, mayCommit: () => false });
  return {
    RequestVoteReply: (...given) => _commit(idle.RequestVoteReply(...given)),
    AppendEntriesReply: (...given) => _commit(idle.AppendEntriesReply(...given)),
  };
}
const _committing = _committingWith(_options);

/** Figure 8 after its second term: A and C each have an entry that nobody else has. */
const _takingTurns: Scene = {
  terms: [
    ["A", "B"],
    ["C", "", "B"],
  ],
  options: _options,
};
const _rivals = [
  sceneAfter({ A: [1], C: [2] }, _takingTurns),
  sceneAfter({ A: [4, 6], B: [4], C: [4, 9] }, _takingTurns),
];

/** Not even four copies of five are enough. They exist from the start, which keeps the search small. */
const _fourCopies = sceneAfter(
  { A: [1], B: [1], C: [2], D: [1], E: [1] },
  {
    nodes: 5,
    terms: [
      ["A", "BDE", "BCD"],
      ["C", "", "BD"],
    ],
    options: { noop: false },
  },
);

/** One leader, whose entries reach these followers one by one. */
const _led = (nodes: string, followers: string, log: number[] = []) =>
  sceneAfter(Object.fromEntries([...nodes].map((node) => [node, log])), {
    nodes: [...nodes],
    terms: [["A", followers, nodes.slice(1, 1 + Math.floor(nodes.length / 2))]],
    options: _options,
  });
const _clusters = [
  _led("ABC", "BC"),
  _led("ABC", "B", [1, 1, 7]),
  _led("ABCD", "BC", [1]),
  _led("ABCDE", "BC"),
  _led("ABCDEFG", "BCD", [2]),
];

const _notEarly = "a committed entry is on a majority";
const _notLate = "a majority is enough for a new entry";

judge({
  "every later leader has all committed entries": () => {
    const found = exploreScenes(_rivals, _committing);
    return found === true ? exploreScenes([_fourCopies], _committingWith({ noop: false })) : found;
  },

  "a leader commits an entry only if more than half of the servers have it": () =>
    exploreScenes(_clusters, _committing, {
      onStep: {
        [_notEarly]: (before, _, after) =>
          !after.leading ||
          after.commitIndex === before.commitIndex ||
          _hasMajority(after, after.commitIndex),
      },
      explain: {
        [_notEarly]: (_, { node, state }) =>
          `${node} commits an entry when it knows of a copy on only ${_copiesOf(state, state.commitIndex)} of ${_sizeOf(state)} servers.`,
      },
    }),

  "a leader commits an entry that it has created as soon as more than half of the servers have it": () =>
    exploreScenes(_clusters, _committing, {
      onStep: {
        [_notLate]: (_, __, after) => {
          const last = after.log.entries.length;
          return !after.leading || !_hasMajority(after, last) || after.commitIndex === last;
        },
      },
      explain: {
        [_notLate]: (_, { node, state }) =>
          `${node} leads term ${state.term}, and ${_copiesOf(state, state.log.entries.length)} of ${_sizeOf(state)} servers have its new entry. But it doesn't commit it. If the others are down, it never will.`,
      },
    }),
  "the rule holds in clusters of any size, and in any term": () =>
    overInputs(commitsEntry, (pick) => {
      const fewer = pick.integer(1, 50);
      const more = fewer + pick.integer(1, 50);
      const term = pick.integer(1, 100_000);
      // If the terms are consecutive, or if every server has the entry, either answer is safe.
      const later = term + pick.integer(2, 100_000);
      const anyTerm = pick.oneOf([term, term + 1, later]);
      return pick.oneOf([
        { args: [more, more + fewer, term, term], expected: true },
        { args: [fewer, fewer, term, term], expected: true },
        { args: [more, more + fewer, term, later], expected: false },
        { args: [fewer, more + fewer, term, anyTerm], expected: false },
        { args: [fewer, 2 * fewer, term, anyTerm], expected: false },
      ]);
    }),
});
