import { judge, overInputs, type Picker } from "lightcone/checkers/judge";

const _results = ["ok", "invalid", "refused", "timeout", "reset"] as const;
type _Attempts = readonly (typeof _results)[number][];

/** All lists of up to four attempts, shortest first. Only the last attempt can be "ok". */
const _lists: _Attempts[] = _results.map((result) => [result]);
for (const list of _lists)
  if (list.length < 4 && !list.includes("ok")) _lists.push(..._results.map((next) => [...list, next]));

// In a long list, a single attempt can make the difference.
const _refusals = Array<"refused">(12).fill("refused");
_lists.push([..._refusals, "ok"], [..._refusals, "invalid"], [..._refusals, "timeout", ..._refusals]);

const _isOpen = (result: string) => result === "timeout" || result === "reset";
const _errors = _lists.filter((list) => !list.includes("ok"));
const _open = _errors.filter((list) => list.some(_isOpen));

const _all = (lists: readonly _Attempts[], expected: string) => {
  const wrong = lists.find((list) => outcomeOf([...list]) !== expected);
  return !wrong || `For the attempts [${wrong.join(", ")}], you return "${outcomeOf([...wrong])}".`;
};

/** Many attempts that certainly failed, and one that decides. */
function _pickAttempts(pick: Picker) {
  const failures = () => pick.list(0, 150, () => pick.oneOf(["refused", "invalid"]));
  const [decisive, expected] = pick.oneOf([
    ["timeout", "unknown"],
    ["reset", "unknown"],
    ["invalid", "failed"],
    ["ok", "succeeded"],
  ]);
  const attempts: _Attempts = [...failures(), decisive, ...(decisive === "ok" ? [] : failures())];
  return { args: [attempts] as const, expected };
}

judge({
  "a call has succeeded if one of its attempts has": () =>
    _all(
      _lists.filter((list) => list.includes("ok")),
      "succeeded",
    ),
  "a call has failed if no attempt can have been executed": () =>
    _all(
      _errors.filter((list) => !list.some(_isOpen)),
      "failed",
    ),
  "the outcome is unknown if the only attempt may have been executed": () =>
    _all(
      _open.filter((list) => list.length === 1),
      "unknown",
    ),
  "an uncertain attempt leaves the outcome unknown, with or without refused connections": () =>
    _all(
      _open.filter((list) => !list.includes("invalid")),
      "unknown",
    ),
  "an uncertain attempt leaves the outcome unknown, with or without rejected requests": () =>
    _all(_open, "unknown"),
  "the outcome is also right after many attempts": () => overInputs(outcomeOf, _pickAttempts),
});
