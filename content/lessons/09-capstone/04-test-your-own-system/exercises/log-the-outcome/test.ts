import { fails, judge, overInputs } from "@lightcone/checkers/judge";
import type { Outcome } from "@lightcone/simulation";

const _harmless = ["rejected", "connection refused"] as const;
const _unclear = ["timeout", "connection reset", "gateway timeout"] as const;
const _errors = [..._harmless, ..._unclear];
type _Attempts = readonly ((typeof _errors)[number] | "done")[];

/** Every list of two or three errors. */
const _pairs = _errors.flatMap((first) => _errors.map((second) => [first, second]));
const _lists = [..._pairs, ..._pairs.flatMap((pair) => _errors.map((third) => [...pair, third]))];
const _isHarmless = (attempts: _Attempts) =>
  attempts.every((attempt) => _harmless.some((error) => error === attempt));

const _truths = {
  ok: "The write certainly took effect.",
  fail: "The write certainly did not take effect.",
  info: "The client cannot know whether the write took effect.",
};

/** Checks that each list of attempts gets the expected outcome. */
function _logs(expected: Outcome, lists: readonly _Attempts[], reasonOf = (_: Outcome) => "other") {
  const wrong = lists.find((attempts) => outcomeOf(attempts) !== expected);
  if (wrong === undefined) return true;
  const logged = outcomeOf(wrong);
  return fails(
    `For ${JSON.stringify(wrong)}, the answer is ${JSON.stringify(logged)}. ${_truths[expected]}`,
    { reason: reasonOf(logged) },
  );
}

judge({
  "a confirmed write is logged correctly": () => _logs("ok", [["done"]]),

  "a timeout causes no false alarm": () =>
    _logs("info", [["timeout"]], (logged) => (logged === "ok" ? "ok" : "fail")),

  "a broken connection causes no false alarm": () => _logs("info", [["connection reset"]]),

  "a timeout of the proxy causes no false alarm": () => _logs("info", [["gateway timeout"]]),

  "the log says so if a write certainly did not happen": () =>
    _logs("fail", [..._harmless.map((error) => [error]), ..._lists.filter(_isHarmless)]),

  "several attempts without a confirmation cause no false alarm": () =>
    _logs(
      "info",
      _lists.filter((attempts) => !_isHarmless(attempts)),
    ),

  "a write that is confirmed after errors is logged correctly": () =>
    _logs(
      "ok",
      [..._errors.map((error) => [error]), ..._pairs].map((errors) => [...errors, "done"] as const),
    ),

  "every attempt counts, however many there are": () =>
    overInputs(outcomeOf, (pick) => {
      const attempt = pick.oneOf([..._errors, "done"]);
      const others = () => pick.list(0, 15, () => pick.oneOf(_harmless));
      // The checks above have judged the answer for each attempt alone.
      const alone = outcomeOf([attempt]);
      return {
        args: [[...others(), attempt, ...(attempt === "done" ? [] : others())]],
        check: (outcome) =>
          outcome === alone ||
          `For "${attempt}" alone it returns "${alone}", and the other attempts had no effect.`,
      };
    }),
});
