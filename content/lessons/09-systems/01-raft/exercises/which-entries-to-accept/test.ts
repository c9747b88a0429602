import { judge, overInputs } from "lightcone/checkers/judge";
import { lastOf, type Message, type Place, type State, termAt } from "lightcone/protocols/raft";
import type { SceneEvent } from "lightcone/simulation";

/** The terms in the logs of A and B. A is elected with C's vote, and backs up until B accepts. */
const _logs: [leader: number[], follower: number[]][] = [
  [
    [1, 2],
    [1, 1],
  ],
  [[1, 1], [1]],
  [[1], []],
  [[2], [1]],
  [[1], [1]],
  [[1], [1, 1, 1]],
  [
    [1, 1, 3],
    [1, 2],
  ],
  [
    [1, 3],
    [1, 2, 2],
  ],
  [
    [1, 2, 2],
    [1, 1, 1, 1],
  ],
  [
    [1, 1, 3, 3],
    [1, 1],
  ],
  [
    [1, 1, 2, 4],
    [1, 1, 2, 2],
  ],
  [
    [2, 2, 5, 5, 9, 9, 11],
    [2, 2, 5, 5, 9, 10, 10, 10],
  ],
];
const _scenes = _logs.map(([A, B]) => sceneAfter({ A, B, C: A }, { terms: [["A", "B", "C"]] }));
const _accepting = acceptingIf(acceptsEntries);

/** A property: the follower accepts, or does not, at such a place. Each message has the leader's new no-op. */
const _accepts =
  (shouldAccept: boolean, isMeant: (previous: Place, ownTerm: number | null) => boolean) =>
  (before: State, { cause }: { cause: unknown }, after: State) => {
    const message = cause as Message | null;
    if (message?.type !== "AppendEntries") return true;
    const { previous, term } = message;
    const isAccepted = lastOf(after.log).term === term;
    return !isMeant(previous, termAt(before.log, previous.index)) || isAccepted === shouldAccept;
  };

const _tell =
  (ending: string) =>
  (_: unknown, { node, from, message, before }: SceneEvent<State>) => {
    const { index, term } = message!["previous"] as Place;
    const log = before!.log.entries.map((entry) => entry.term).join(", ");
    const place =
      index === 0 ? "from the start of its log" : `that follow its entry ${index}, from term ${term}`;
    return `${node}'s log is [${log}], and ${from} sends entries ${place}. ${node} ${ending}.`;
  };

const _noGap = "no entry is skipped";
const _noConflict = "no entry lands on another history";
const _fromStart = "a log can be copied from its start";
const _fromMatch = "a matching log is continued";

judge({
  "a follower accepts entries only if its log equals the leader's up to the previous entry": () =>
    exploreScenes(_scenes, _accepting, {
      onStep: {
        [_noGap]: _accepts(false, (_, ownTerm) => ownTerm === null),
        [_noConflict]: _accepts(false, ({ term }, ownTerm) => ownTerm !== null && ownTerm !== term),
      },
      explain: {
        [_noGap]: _tell("accepts them although it has no entry there, so they land at the wrong index"),
        [_noConflict]: _tell("accepts them, on top of an entry that the leader doesn't have"),
      },
    }),

  "a follower accepts entries whenever its log equals the leader's up to the previous entry": () =>
    exploreScenes(_scenes, _accepting, {
      onStep: {
        [_fromStart]: _accepts(true, ({ index }) => index === 0),
        [_fromMatch]: _accepts(true, ({ index, term }, ownTerm) => index > 0 && ownTerm === term),
      },
      explain: {
        [_fromStart]: _tell("refuses, and the leader can't go back any further"),
        [_fromMatch]: _tell("refuses, although the logs are equal up to there"),
      },
    }),
  "the rule holds for logs of any length, in any term": () =>
    overInputs(acceptsEntries, (pick) => {
      let term = pick.integer(1, 100_000);
      const grow = () => pick.list(0, 150, () => (term += pick.oneOf([0, 0, 1])));
      const shared = grow();
      // After the shared entries, one log goes on in later terms than the other has.
      const earlier = grow();
      term += pick.integer(1, 100);
      const [own, leaders] = pick.shuffled([earlier, grow()]).map((rest) => [...shared, ...rest]);
      const index = pick.oneOf([
        pick.integer(0, leaders!.length),
        shared.length,
        Math.min(shared.length + 1, leaders!.length),
      ]);
      return { args: [own!, index, leaders![index - 1] ?? 0], expected: index <= shared.length };
    }),
});
