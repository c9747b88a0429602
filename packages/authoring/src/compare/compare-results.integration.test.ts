import type { CellResult } from "@lightcone/runtime";
import { expect, test } from "vitest";
import { compareResults, isExactly } from "./compare-results.ts";
import { vocabularyOf } from "./wording.ts";

const own = vocabularyOf(
  'console.log(`the leader of this term is ${role}`, "all nodes are alive", verdict.why);',
);
const resultOf = (data: unknown): CellResult => ({
  cell: "a",
  error: null,
  events: 0,
  outputs: [
    typeof data === "string"
      ? { kind: "value", text: data }
      : { kind: "shown", caption: null, shown: { type: "exploration", data } },
  ],
});
const why =
  "read() → 1 by client c2 cannot be placed: every order that explains the earlier responses leaves the state 2";
const explored = (more: string) => `{ distinct: 3, generated: 4, verdict: { kind: "ok" }${more} }`;

test.each([
  ["none", { bytes: 1 }, { bytes: 2 }],
  ["none", explored(", bytes: 1"), explored(", bytes: 2")],
  ["presentation", { notes: [] }, { notes: ["The history has no reads."] }],
  ["presentation", "3 states; what must come about was not asked", "3 states; not covered: liveness"],
  ["presentation", "3 states (2 leaders)", "3 states; not covered: liveness (2 leaders)"],
  ["presentation", { checked: "3 states; not covered: liveness" }, { checked: "3 states" }],
  ["presentation", { blocking: 1, why: "It returns 3." }, { blocking: 1, why: "It returns 2 or 3." }],
  ["result", { blocking: 1, why: "It returns 3." }, { blocking: 2, why: "It returns 2 or 3." }],
  ["result", { blocking: 1, why, allowed: [3] }, { blocking: 1, why, allowed: [2] }],
  ["result", { blocking: 1, why, conflict: { kind: "stale" } }, { blocking: 1, why }],
  ["result", { state: { blocking: 1, why: 1 } }, { state: { blocking: 1, why: 2 } }],
  [
    "result",
    { headline: "Ann read 1.", checked: { history: [1] } },
    { headline: "Ann read 2.", checked: { history: [2] } },
  ],
  ["presentation", { depth: 1 }, { depth: 1, width: 2 }],
  ["presentation", { why: "Quite different." }, { why }],
  ["presentation", explored(""), explored(",\n notCovered: []")],
  ["presentation", "3 states", "3 states; second search: 6 states, because a state contains -0"],
  ["presentation", "exhaustive: 3 states", "exhaustive: 3 states; not covered: more than 1 crash"],
  [
    "presentation",
    "read() → 1 of c2 cannot be placed: every order that explains what returned before it leaves 2",
    why,
  ],
])("the difference is %s between %j and %j", (difference, before, now) => {
  expect(compareResults(resultOf(before), resultOf(now), own)).toBe(difference);
});

test.each([
  [{ verdict: { kind: "ok" } }, { verdict: { kind: "illegal" } }],
  [{ fingerprint: "ab" }, { fingerprint: "ac" }],
  [{ states: [{ bytes: 1 }] }, { states: [{ bytes: 2 }] }],
  ["3 states (1 leader)", "3 states; not covered: liveness (2 leaders)"],
  ["3 states; not covered: liveness 1", "3 states; not covered: liveness 2"],
  ["{ A: 1 }", "{ A: 1, B: 1 }"],
  ["[1]", '["1"]'],
  ["all nodes are dead", "all nodes are alive"],
  ["the leader of this term is follower", "the leader of this term is candidate"],
  [why, why.replace("cannot", "can")],
  [why, why.replace("c2", "c1")],
  [why, `${why} or 3`],
  [{ why }, { why: `${why}0` }],
])("%j and %j are different results, in both directions", (one, other) => {
  expect(compareResults(resultOf(one), resultOf(other), own)).toBe("result");
  expect(compareResults(resultOf(other), resultOf(one), own)).toBe("result");
});

test("a recording from before prints had events stays valid, unless the cell's own lines changed", () => {
  const line = (text: string, more = {}) => ({ kind: "console", level: "log", text, ...more }) as const;
  const printing = (...outputs: CellResult["outputs"]) => ({ ...resultOf(""), outputs });
  const now = printing(line("1"), line("2", { from: "b" }));
  expect(compareResults(printing(line("1")), now, own)).toBe("presentation");
  expect(compareResults(printing(line("1")), now, own, true)).toBe("result");
  const shows = printing({ kind: "value", text: "2", from: "b" }, line("1"));
  expect(compareResults(printing(line("1")), shows, own)).toBe("presentation");
  expect(compareResults(printing(line("3")), now, own)).toBe("result");
  expect(compareResults(printing(line("1"), line("3", { from: "b" })), now, own)).toBe("result");
});

test.each([
  [true, { bytes: 1 }, { bytes: 2 }],
  [true, explored(", bytes: 1"), explored(", bytes: 20")],
  [false, "{ bytes: 1 }", "{ bytes: 2 }"],
  [false, { state: { bytes: 1 } }, { state: { bytes: 2 } }],
  [false, { effort: 1 }, { effort: 2 }],
  [false, { notes: [] }, { notes: ["The history has no reads."] }],
  [false, { depth: 1 }, { depth: 1, width: 2 }],
  [false, { depth: 1 }, { depth: 1, bytes: 2 }],
  [false, "3 states; what must come about was not asked", "3 states; not covered: liveness"],
  [false, explored(""), explored("").replace(", generated", ",\n  generated")],
])("in our own course, it is %s that %j is the same as %j", (isSame, before, now) => {
  expect(isExactly(resultOf(before), resultOf(now))).toBe(isSame);
});

test("in our own course, the number of events counts too", () => {
  expect(isExactly({ ...resultOf("1"), events: 1 }, resultOf("1"))).toBe(false);
});

const failed = (...lines: string[]) => ["✗ it recovers (seed 2)", ...lines].join("\n  ");
const story = (ms: number) => `Events that led to it:\n    At ${ms} ms api starts.`;
const storyOfRead = (ms: number) =>
  `${story(ms)}\n    At 8 ms api receives 200 (call 1) from db.\n    At 9 ms c1 receives Reply {} from api.`;
const repeat =
  "Request c3-1, write(13), was handled twice: by api at 5 ms, and by api at 9 ms. A repeated request has the same id: check that it takes effect only once.";
const redirect =
  "api refuses the requests of client c1, and a refused client asks the same node again. If another node can serve them, answer with `redirect` instead of `refuse`.";
const aborted =
  "The call from api to db at line 3 of a was aborted before it was sent. A signal stays aborted forever, so create a new one for each call.";
const waiting =
  "No progress. The last useful event was at 1.5 ms, when api changed its “waits for”. db is down.";
const cutPrint = `${'{"reviews":"'.padEnd(1_000, "r")}…`;
const shortPrint = '{"reviews":"rrr…" (2,400 characters),"price":3}';

test.each([
  ["presentation", failed("It read 112.", repeat, story(1)), failed("It read 112.", story(2))],
  ["result", failed("It read 112.", repeat, story(1)), failed("It read 113.", story(2))],
  ["presentation", failed(waiting, redirect), failed("No progress. db is down.", aborted)],
  ["result", failed(waiting, redirect), "✓ it recovers"],
  ["result", failed("It read 112.", story(1)), failed("It read 112.", story(2))],
  ["result", failed("It read 112.", repeat, story(1)), failed("It read 112.", repeat, story(2))],
  ["presentation", failed(storyOfRead(1)), failed(storyOfRead(2))],
  ["result", { headline: "No.", advice: "Try 1." }, { headline: "No.", advice: "Try 2." }],
  ["presentation", { says: waiting }, { says: "No progress. db is down." }],
  ["presentation", { headline: "No.", advice: repeat }, { headline: "No." }],
  ["result", { state: { headline: "No.", advice: "a" } }, { state: { headline: "No." } }],
  ["presentation", { text: cutPrint }, { text: shortPrint }],
  ["result", { text: cutPrint }, { text: shortPrint.replace("reviews", "gallery") }],
  ["presentation", failed("Prints:", `  ${cutPrint}`), failed("Prints:", `  ${shortPrint}`)],
  ["result", failed("Prints:", "  1"), failed("Prints:", "  2")],
])("a recording with earlier advice or a cut print differs in its %s (%#)", (difference, before, now) => {
  expect(compareResults(resultOf(before), resultOf(now), own)).toBe(difference);
});
