import { judge, overInputs } from "lightcone/checkers/judge";

/** Each letter is a write. */
function _expect(east: string, west: string, expected: string) {
  const answer = safePrimary([...east], [...west]);
  const logs = `East has [${[...east].join(", ")}], and West has [${[...west].join(", ")}]`;
  return answer === expected || `${logs}. You choose "${answer}".`;
}

function _afterReplay(freezeS: number, expected: string) {
  const { east, west } = github(freezeS);
  return _expect(east.join(""), west.join(""), expected);
}

const _all = (...results: (true | string)[]) => results.find((result) => result !== true) ?? true;

judge({
  "East may be the primary if West is only behind": () =>
    _all(_afterReplay(55, "East"), _expect("xy", "", "East")),
  "West may be the primary if it is only ahead by one new write": () =>
    _all(_expect("ab", "abc", "West"), _expect("", "x", "West")),
  "East is preferred if the logs are equal": () => _all(_expect("ab", "ab", "East"), _expect("", "", "East")),
  "neither may be the primary if one log continues with c and the other with d, and their last writes differ":
    () => _all(_afterReplay(70, "neither"), _afterReplay(56, "neither"), _expect("abcef", "abd", "neither")),
  "a user who repeats a write on the other side does not repair the logs": () =>
    _expect("abce", "abde", "neither"),
  "neither may be the primary if East has [a, b, c], and West has [a, c, b] or [a, c]": () =>
    _all(_expect("abc", "acb", "neither"), _expect("abc", "ac", "neither")),
  "the answer is right for logs of any length with similar writes": () =>
    overInputs(
      safePrimary,
      (pick) => {
        const writes = ["x=1", "x=10", "x=2", "X=1", "x=1,x=2", ""];
        const some = (most: number) => pick.list(0, most, () => pick.oneOf(writes));
        const shared = some(150);
        // The logs may agree again after they have differed.
        const ending = some(150);
        const [one, other] = pick
          .shuffled(writes)
          .slice(0, 2)
          .map((first) => [...shared, first, ...pick.oneOf([ending, some(12)])]);
        return pick.oneOf([
          { args: [one!, shared], expected: "East" },
          { args: [shared, other!], expected: "West" },
          { args: [one!, other!], expected: "neither" },
        ]);
      },
      { count: 500 },
    ),
});
