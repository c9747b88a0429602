import type { CellResult, Output } from "@lightcone/cells/runtime";
import { describe, expect, test } from "vitest";
import { differenceFrom } from "./compare-results.ts";
import { thisRelease } from "./release.ts";

const cellWith = (...outputs: Output[]): CellResult => ({ cell: "a", error: null, events: 0, outputs });
const line = (text: string, more = {}) => ({ kind: "console", level: "log", text, ...more }) as const;
const picture = (data: unknown, type = "any") => ({ kind: "shown", caption: null, shown: { type, data } });
const resultOf = (data: unknown) => cellWith(typeof data === "string" ? line(data) : picture(data));

/** The difference if this release recorded `before`, and if another one did. */
const differences = (before: CellResult, now: CellResult) =>
  [thisRelease, "0.9.0"].map((release) => differenceFrom({ value: before, release }, now));

const explored = (bytes: number, more = {}) => ({ distinct: 3, bytes, effort: { envelopes: 2 }, ...more });
const run = (more: object) => ({ fingerprint: "ab", violations: [], ...more });
const finding = (more: object) => ({ verdict: "f5", findings: [{ passes: false, says: "No.", ...more }] });

test.each([
  [explored(1), explored(20)],
  [JSON.stringify(explored(1)), JSON.stringify(explored(20))],
  ["It is {\n  bytes: 1,\n  effort: {}\n}", "It is {\n  bytes: 20,\n  effort: {}\n}"],
])("the memory of an exploration is no difference (%#)", (before, now) => {
  expect(differences(resultOf(before), resultOf(now))).toEqual(["none", "none"]);
});

test.each([
  ["The photo is safe.", "The photo is lost."],
  ["3 states", "4 states; not covered: liveness"],
  ["{ a: 1, b: 2 }", "{\n  a: 1,\n  b: 2\n}"],
  ['{ depth: 1, checked: "3 states" }', '{ depth: 1, checked: "three states", width: 2 }'],
  [{ depth: 1 }, { depth: 1, width: 2 }],
  [{ notes: ["One."] }, { notes: ["Two.", "Three."] }],
  [{ notes: ["One."] }, {}],
  [explored(1), explored(1, { effort: { envelopes: 9 } })],
  [run({ appearance: { view: { needed: 2 } } }), run({ appearance: { view: { needed: 3 } } })],
  [finding({ account: { advice: "Try 1.", event: 1 } }), finding({ account: { clues: "Look.", event: 2 } })],
  [finding({ shows: null }), finding({ shows: run({}) })],
  [
    { ...finding({}), fingerprint: "ab" },
    { ...finding({ says: "Not at all." }), fingerprint: "ac" },
  ],
])("%j and %j are different results only within one release", (before, now) => {
  expect(differences(resultOf(before), resultOf(now))).toEqual(["result", "presentation"]);
});

test.each([
  [run({}), run({ fingerprint: "ac" })],
  [run({ fingerprint: "1e998" }), run({ fingerprint: "1e999" })],
  [run({}), run({ violations: [{ property: "agreement", event: 4 }] })],
  [{ verdict: { kind: "ok" } }, { verdict: { kind: "illegal" } }],
  [finding({}), finding({ passes: true })],
  [finding({}), { ...finding({}), verdict: "f6" }],
  [{ summary: '{"failed":{}}\n' }, { summary: '{"failed":{"agreement":{"runs":1}}}\n' }],
  [{ rows: [["A", 1]] }, { rows: [["A", 2]] }],
  [{ loopsTo: null }, { loopsTo: 0 }],
  [{ states: [{ bytes: 1 }] }, { states: [{ bytes: 2 }] }],
  ["42", "43"],
  ["-0.5", "NaN"],
  ["true", "false"],
  ['"ok"', '"illegal"'],
  ["holds", "violated"],
  ["[1, 2]", "[1, 2, 3]"],
  ["{ bytes: 1 }", "{ bytes: 2 }"],
  ['{ verdict: { kind: "ok" } }', '{ verdict: { kind: "unknown" } }'],
  ["42", "It is 42."],
])("%j and %j are different results in every release, in both directions", (one, other) => {
  expect(differences(resultOf(one), resultOf(other))).toEqual(["result", "result"]);
  expect(differences(resultOf(other), resultOf(one))).toEqual(["result", "result"]);
});

describe("after an upgrade", () => {
  const failing = (message: string) => ({ ...cellWith(), error: { kind: "runtime", message, line: 1 } });

  test("an error may be reworded, but may neither appear nor vanish", () => {
    expect(differences(failing("No."), failing("Never."))).toEqual(["result", "presentation"]);
    expect(differences(failing("No."), cellWith())).toEqual(["result", "result"]);
    expect(differences(cellWith(), failing("No."))).toEqual(["result", "result"]);
  });

  test.each([
    ["spend other events", cellWith(), { ...cellWith(), events: 1 }],
    ["print one more sentence", cellWith(line("1")), cellWith(line("Look."), line("1"))],
    ["lay out a sketch anew", cellWith(picture({ x: 1 }, "sketch")), cellWith(picture({ x: 2 }, "sketch"))],
  ])("a cell may %s", (_, before, now) => {
    expect(differences(before, now)).toEqual(["result", "presentation"]);
  });

  test("a run may not vanish, and numbers keep their order", () => {
    expect(differences(resultOf(run({})), cellWith())[1]).toBe("result");
    expect(differences(cellWith(line("1"), line("2")), cellWith(line("2"), line("1")))[1]).toBe("result");
  });

  test("only the first releases may have repeated a print, or lost that of another cell's function", () => {
    const value = cellWith(line("1"), line("1"));
    const now = cellWith(line("1"), line("2", { from: "b" }));
    expect(differenceFrom({ value }, now)).toBe("presentation");
    expect(differenceFrom({ value }, cellWith(line("3")))).toBe("result");
    expect(differenceFrom({ value, hasAllPrints: true }, now)).toBe("result");
    expect(differenceFrom({ value, release: "0.9.0" }, now)).toBe("result");
  });
});
