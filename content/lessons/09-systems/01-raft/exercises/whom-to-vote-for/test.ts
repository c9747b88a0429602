import { judge, overInputs } from "lightcone/checkers/judge";
import { lastOf, type Message, type Place, raft, standardRules, type State } from "lightcone/protocols/raft";
import { effects } from "lightcone/simulation";

/** `given` counts a server's votes, so that a property can see each of them. */
type _Voter = State & { given?: number };
type _Request = Extract<Message, { type: "RequestVote" }>;

const { send: _send } = effects<Message>();
const { RequestVote: _refuse } = raft({}, { ...standardRules, mayVote: () => false }).onMessage;
const _hasFitLog = (last: Place, { log }: State) => standardRules.isUpToDate(last, lastOf(log));

const _voting: { RequestVote: typeof _refuse } = {
  RequestVote(state: _Voter, request, context) {
    const { term, last } = request;
    const { from } = context;
    const refusal = _refuse(state, request, context);
    if (!_hasFitLog(last, state) || !grantsVote(from, term, state.term, state.votedFor)) return refusal;
    const voter = { ...refusal[0], votedFor: from, given: (state.given ?? 0) + 1 };
    return [voter, _send(from, { type: "RequestVoteReply", term, granted: true })];
  },
};

/** A and C ask B. If B refuses a candidate for its log, it enters that term without voting. */
const _elections = [
  sceneAfter({}, { terms: [["AC", "", "B"]] }),
  sceneAfter(
    {},
    {
      terms: [
        ["A", "", "B"],
        ["A", "", "B"],
        ["A", "", "B"],
      ],
    },
  ),
  sceneAfter(
    { A: [8], B: [8], C: [8] },
    {
      terms: [
        ["AC", "", "B"],
        ["AC", "", "B"],
      ],
    },
  ),
  sceneAfter(
    { A: [1], B: [1] },
    {
      terms: [
        ["AC", "", "B"],
        ["C", "", "B"],
      ],
    },
  ),
];

/** A property: the server votes, or does not, whenever it gets such a request. */
const _votes =
  (shouldVote: boolean, isMeant: (request: _Request, voter: State) => boolean) =>
  (before: _Voter, { cause }: { cause: unknown }, after: _Voter) => {
    const message = cause as Message | null;
    if (message?.type !== "RequestVote" || !_hasFitLog(message.last, before)) return true;
    return !isMeant(message, before) || shouldVote === (after.given !== before.given);
  };

const _noOldTerm = "no vote in a term that is over";
const _newTerm = "a new term brings a new vote";
const _freeVote = "an unused vote is given";

judge({
  "each term has at most one leader": () => exploreScenes(_elections, _voting),

  "a server never votes in a term lower than its own": () =>
    exploreScenes(_elections, _voting, {
      onStep: { [_noOldTerm]: _votes(false, ({ term }, voter) => term < voter.term) },
      explain: {
        [_noOldTerm]: (_, { node, from, message, state }) =>
          `${node} is already in term ${state.term}, but it votes for ${from} in term ${message!["term"]}.`,
      },
    }),

  "a server votes if it has not yet voted in the candidate's term, and has seen no higher one": () =>
    exploreScenes(_elections, _voting, {
      onStep: {
        [_newTerm]: _votes(true, ({ term }, voter) => term > voter.term),
        [_freeVote]: _votes(true, ({ term }, voter) => term === voter.term && voter.votedFor === null),
      },
      explain: {
        [_newTerm]: (_, { node, from, before, state }) =>
          `${node} was in term ${before!.term}, so it has not voted in term ${state.term}. But it refuses ${from}, which needs that vote.`,
        [_freeVote]: (_, { node, from, state }) =>
          `${node} entered term ${state.term} when it refused an outdated log, so it still has its vote. But it refuses ${from} too, and nobody wins.`,
      },
    }),
  "the rule holds in any term, and for servers with similar names": () =>
    overInputs(grantsVote, (pick) => {
      const [candidate, rival] = pick.shuffled(["A", "A1", "a"]);
      const term = pick.integer(1, 1_000_000);
      const later = term + pick.integer(1, 1_000_000);
      const anyone = pick.oneOf([null, candidate!, rival!]);
      return pick.oneOf([
        { args: [candidate!, later, term, anyone], expected: true },
        { args: [candidate!, term, later, anyone], expected: false },
        { args: [candidate!, term, term, null], expected: true },
        { args: [candidate!, term, term, rival!], expected: false },
      ]);
    }),
});
