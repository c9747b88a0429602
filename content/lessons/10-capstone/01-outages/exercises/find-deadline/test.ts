import { fails, judge, overInputs } from "lightcone/checkers/judge";

function _expect(replay: Replay, moments: readonly number[], expected: number | null) {
  const answer = deadline(replay, moments);
  if (answer === expected) return true;
  const good = moments.filter((moment) => replay(moment).isStopped).join(", ") || "none";
  const sentence = `Of the moments ${moments.join(", ")}, these work: ${good}. You return ${answer} instead of ${expected}.`;
  if (answer === null) return fails(sentence, { reason: "early" });
  if (!moments.includes(answer)) return fails(sentence, { reason: "unknown" });
  if (expected !== null && answer < expected) return fails(sentence, { reason: "early" });
  return fails(sentence, { reason: replay(answer).isStopped ? "skips" : "late" });
}

/** A made-up replay that succeeds at exactly these moments. */
const _worksAt =
  (...good: number[]): Replay =>
  (moment) => ({ isStopped: good.includes(moment), outcome: "" });

judge({
  "it finds the deadline at GitHub": () => _expect(github, [10, 30, 54, 57, 70], 54),
  "it returns the last of the moments 10, 20 and 30 if all of them work": () =>
    _expect(github, [10, 20, 30], 30),
  "it returns null if the first moment is too late": () => _expect(github, [60, 70], null),
  "it finds the deadline at Cloudflare with CheckQuorum": () =>
    _expect((s) => cloudflare(s, "CheckQuorum"), [4, 5, 9], 4),
  "it returns the first moment if the second fails, although later ones work": () =>
    _expect(_worksAt(0, 2, 3, 4, 5, 6), [0, 1, 2, 3, 4, 5, 6, 7], 0),
  "it finds the deadline in lists of any length": () =>
    overInputs(deadline, (pick) => {
      let moment = -1;
      const next = () => (moment += pick.integer(1, 50));
      const inTime = pick.list(0, 300, next);
      const tooLate = pick.list(inTime.length === 0 ? 1 : 0, 300, next);
      const good = [...inTime, ...tooLate.slice(1).filter(() => pick.oneOf([false, true]))];
      const moments = [...inTime, ...tooLate];
      return {
        args: [_worksAt(...good), moments],
        story: `Your function gets the moments ${moments.join(", ")}, of which these work: ${good.join(", ") || "none"}.`,
        expected: inTime.at(-1) ?? null,
      };
    }),
});
