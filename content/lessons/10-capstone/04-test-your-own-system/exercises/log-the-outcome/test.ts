import { fails, judge, overInputs } from "lightcone/checkers/judge";
import type { Outcome } from "lightcone/simulation";

/** An attempt travels through these stages. A client sees only how it ends. */
const _stages = [
  { executions: 0, endings: ["timeout", "connection refused"] },
  { executions: 0, endings: ["timeout", "connection reset", "gateway timeout", "rejected"] },
  { executions: 1, endings: ["timeout", "connection reset", "gateway timeout", "done"] },
] as const;
const _endings = [...new Set(_stages.flatMap(({ endings }) => [...endings]))];
const _errors = _endings.filter((ending) => ending !== "done");
type _Attempts = readonly (typeof _endings)[number][];

/** Tries every course of events that looks like this to the client. */
function _truthOf(attempts: _Attempts): Outcome {
  let counts = [0];
  for (const attempt of attempts) {
    const stages = _stages.filter(({ endings }) => endings.some((ending) => ending === attempt));
    counts = [
      ...new Set(counts.flatMap((count) => stages.map(({ executions }) => Math.max(count, executions)))),
    ];
  }
  if (counts.length > 1) return "info";
  return counts[0] === 1 ? "ok" : "fail";
}

/** Every list of two or three errors. */
const _pairs = _errors.flatMap((first) => _errors.map((second) => [first, second]));
const _lists = [..._pairs, ..._pairs.flatMap((pair) => _errors.map((third) => [...pair, third]))];
const _singles = _errors.map((error) => [error]);

const _truths = {
  ok: "The write certainly took effect.",
  fail: "The write certainly did not take effect.",
  info: "The client cannot know whether the write took effect.",
};

/** Checks that each list of attempts gets its true outcome. */
function _logs(lists: readonly _Attempts[], reasonOf = (_: Outcome) => "other") {
  const wrong = lists.find((attempts) => outcomeOf(attempts) !== _truthOf(attempts));
  if (wrong === undefined) return true;
  const logged = outcomeOf(wrong);
  return fails(
    `The client sees “${wrong.join("”, then “")}”, and you log “${String(logged)}”. ${_truths[_truthOf(wrong)]}`,
    { reason: reasonOf(logged) },
  );
}

judge({
  "a write that is confirmed at the first attempt is logged correctly": () => _logs([["done"]]),

  "with a single attempt, a timeout causes no false alarm": () =>
    _logs([["timeout"]], (logged) => (logged === "ok" ? "ok" : "fail")),

  "with a single attempt, a broken connection causes no false alarm": () => _logs([["connection reset"]]),

  "with a single attempt, a timeout of the proxy causes no false alarm": () => _logs([["gateway timeout"]]),

  "the log says so if a write certainly did not happen": () =>
    _logs([..._singles, ..._lists].filter((attempts) => _truthOf(attempts) === "fail")),

  "two or three attempts without a confirmation cause no false alarm": () =>
    _logs(_lists.filter((attempts) => _truthOf(attempts) === "info")),

  "a write that is confirmed after errors is logged correctly": () =>
    _logs([..._singles, ..._pairs].map((errors) => [...errors, "done"] as const)),

  "every attempt counts, however many there are": () =>
    overInputs(
      outcomeOf,
      (pick) => {
        const usual = pick.oneOf(_errors);
        const attempts = pick.shuffled([pick.oneOf(_errors), ...pick.list(0, 150, () => usual)]);
        const all = [...attempts, pick.oneOf(_endings)];
        return { args: [all], expected: _truthOf(all) };
      },
      { count: 500 },
    ),
});
