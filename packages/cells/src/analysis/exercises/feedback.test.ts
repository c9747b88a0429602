import { expect, test } from "vitest";
import { listReasons, selectFeedback } from "./feedback.ts";
import { selectProbes, toPattern } from "./pattern.ts";

const signature = JSON.stringify([["check 1"], ["check 3", "too late"], ["check 4"]]);
const isSpecific = (reason) => JSON.parse(reason).length > 1;
const select = (failed, known) =>
  selectFeedback({ signature, isSpecific, ...failed }, known).map(({ says }) => says);

const older = [
  { reason: '["check 4"]', says: "four" },
  { reason: '["check 3","too late"]', says: "late" },
  { reason: '["check 3","too early"]', says: "early" },
];

test("without patterns, feedback belongs to one reason, even if other checks fail too", () => {
  expect(listReasons(signature)).toEqual(['["check 1"]', '["check 3","too late"]', '["check 4"]']);
  expect(select({}, older)).toEqual(["late"]);
  expect(select({ signature: '[["check 4"]]' }, older)).toEqual(["four"]);
  expect(select({ signature: '[["check 3"]]' }, older)).toEqual([]);
});

test("a failed check gets feedback before an earlier one that is untested", () => {
  const stopped = { signature: JSON.stringify([["check 1", "untested"], ["check 4"]]) };
  const vague = { reason: '["check 1","untested"]', says: "untested" };
  expect(select(stopped, [vague, ...older])).toEqual(["four"]);
  expect(select(stopped, [vague])).toEqual(["untested"]);
});

const known = [
  { reason: '["check 1"]', patterns: ["a", "two", "three"], says: "first" },
  { reason: '["check 1"]', patterns: ["b", "two", "three"], says: "second" },
  { reason: '["check 3","too late"]', patterns: ["c", "three"], says: "late" },
];

test.each([
  ["its pattern", "b", ["second"]],
  ["a pattern that two share", "two", ["first", "second"]],
  ["no pattern that three share", "three", []],
  ["a check's own reason if its pattern is unknown", "other", ["late"]],
  ["that reason if it has no pattern", undefined, ["late"]],
])("an answer gets the feedback of %s", (_, pattern, expected) =>
  expect(select({ pattern }, known)).toEqual(expected),
);

test("neither a failed check nor a reason that two comments share selects feedback", () => {
  expect(select({ pattern: "other" }, known.slice(0, 1))).toEqual([]);
  expect(select({ pattern: "other" }, [known[2], { ...known[2], says: "later" }])).toEqual([]);
});

test("the pattern has all failed checks of a test, and the first of a scene", () => {
  const hashes = (probes, replayed) =>
    new Set([signature, '[["check 1"]]'].map((one) => toPattern(one, probes, replayed).hash)).size;
  expect(hashes([{ check: "check 1", data: 1 }], '[["probe 1"]]')).toBe(2);
  expect(hashes([{ data: 1 }], '[["probe 1"]]')).toBe(1);
  expect(hashes([{ data: 1 }], "")).toBe(2);
});

test("only the probes of scenes and of failed checks are replayed", () => {
  const findings = [
    { id: "a", passes: true },
    { id: "b", passes: false },
    { id: "c", passes: false, skipped: true },
  ];
  const probes = [{ check: "a" }, { check: "b" }, { check: "c" }, {}];
  expect(selectProbes(findings, probes)).toEqual([{ check: "b" }, {}]);
});

test("an answer that passes, or a forged result, has no reasons", () => {
  for (const text of ["", "undefined", '{"check":1}', "7"]) expect(listReasons(text)).toEqual([]);
});
