import { statusOf } from "@lightcone/histories/examine";
import { expect, test } from "vitest";
import { settingsOf, tested } from "../../../test/processes/programs.ts";
import { resultEntry, resultPage, resultText, seriesText, untestedIn } from "../index.ts";
import { errorLines, loggedErrors } from "./logged-errors.ts";
import { effectsOf, withIdleFaults } from "./struck-faults.ts";

test("a fault that never struck is untested in the text, the JSON and the page", async () => {
  const result = await tested(["behaviors.mjs", "chatty"], { faults: ["kill"], operationLimit: 3 });
  expect(resultEntry(result)).toMatchObject({
    outcome: "unknown",
    notes: [expect.stringContaining("create_if_not_exists"), expect.stringContaining('extra field "mood"')],
    test: {
      undecided: ["kill"],
      faultEffects: [{ kind: "kill", hasStruck: false }],
      operationsByKind: { echo: { sent: 5, ok: 5 } },
    },
  });
  for (const output of [resultText(result), resultPage(result)])
    expect(output).toMatch(
      /\? kill: untested.*Raise --operations.*kill never struck.*echo 5 of 5.*\? untested/s,
    );
});

test.each([
  ["partition", { requestAtMs: 15 }, null],
  ["partition", { hits: 1 }, null],
  ["partition", {}, /No request was under way/],
  ["partition", { nodes: ["n0"], count: 0 }, /there is one node/],
  ["pause", { requestAtMs: 15 }, null],
  ["pause", {}, /No request was under way/],
  ["kill", {}, null],
  ["kill", { count: 0 }, /ended before the fault began/],
  ["loss", { hits: 1 }, null],
  ["loss", { requestAtMs: 15 }, /hit no message/],
  ["duplicate", { requestAtMs: 15 }, /hit no message/],
])("a %s from 10 to 20 ms with %j gets the advice %s", (kind, run, advice) => {
  const { requestAtMs = 30, hits = 0, count = 1, nodes = ["n0", "n1"] } = run;
  const history = {
    faults: Array(count).fill({ kind, sinceMs: 10, untilMs: 20 }),
    operations: [{ sinceMs: requestAtMs, untilMs: requestAtMs + 1 }],
  };
  const passed = { kind: "checked", outcome: "valid", why: null, workload: { checks: [] } };
  const report = withIdleFaults(
    passed,
    effectsOf([kind], history, { [kind]: hits }),
    settingsOf([], { nodes }),
  );
  expect(report).toMatchObject(advice ? { outcome: "unknown", why: expect.stringMatching(advice) } : passed);
});

test("several runs pass if each situation arose in one of them", () => {
  const run = (untested?: string[]) => ({
    outcome: "unknown",
    workload: { checks: [{ outcome: "unknown", untested }] },
  });
  const status = (...entries) => statusOf({ entries, untested: untestedIn(entries) });
  expect(status(run(["a"]), run(["b"]))).toBe(0);
  expect(status(run(["a"]), run(["a", "b"]))).toBe(2);
  expect(status(run(["a"]), run())).toBe(2); // the second run is unknown for another reason
  expect(statusOf({ entries: [run(["a"]), run(["b"])] })).toBe(2); // the files of check-history are separate
  expect(seriesText([run(["a"]), run(["a", "b"])])).toContain("? untested. No run had a.");
});

test("a broadcast has a row and a field for its stable latency", { tags: "deep" }, async () => {
  const result = await tested(["workloads.mjs", "broadcast"], { workload: "broadcast" });
  expect(resultEntry(result).test.stableLatencyMs).toEqual({ median: 0, max: 0 });
  expect(resultText(result)).toContain("Stable latency  median 0 ms, maximum 0 ms");
});

test("a failed test quotes an error that its nodes survived", async () => {
  const result = await tested(["behaviors.mjs", "survives"], { operationLimit: 1 });
  expect(resultText(result)).toMatch(/The log of n0 has an error \(also at n1\):\n {2}Error: <b>no topology/);
  expect(resultEntry(result).test.loggedErrors).toMatchObject([{ nodes: ["n0", "n1"] }]);
  expect(resultPage(result)).toMatch(/has an error.*&lt;b(>|&gt;)no topology/s);
  expect(resultPage(result)).not.toContain("<b>no topology");
});

const nodeWith = (lines: readonly string[], name = "n0") => ({
  name,
  log: lines.map((text) => ({ atMs: 0, text })),
});

test.each([
  ["Python", ["Traceback (most recent call last):", '  File "a.py", line 3, in loop', "KeyError: 'n0'"]],
  ["Go", ["panic: nil map", "goroutine 7 [running]:", "main.loop(0x1)", "\t/a/main.go:9 +0x1d"]],
  ["Node", ["TypeError: x is undefined", "    at loop (/a/node.js:3:9)", "    at /a/node.js:8:1"]],
  [
    "Java",
    ["java.lang.Error: a", "\tat Node.run(Node.java:4)", "Caused by: java.lang.Error: b", "\t... 1 more"],
  ],
  [".NET", ["System.Exception: a", "   at Node.Run() in /a/Node.cs:line 4"]],
  ["Rust", ["thread '<unnamed>' panicked at src/main.rs:4:5:", "no topology"]],
  ["Ruby", ["a.rb:3:in 'loop': undefined method 'each' for nil (NoMethodError)", "\tfrom a.rb:9:in 'run'"]],
  ["Elixir", ["** (KeyError) key :a not found", "    lib/node.ex:3: Node.run/0"]],
  ["PHP", ["PHP Fatal error:  Uncaught Exception: a", "Stack trace:", "#0 {main}"]],
  ["C++", ["terminate called after throwing an instance of 'std::out_of_range'", "  what():  map::at"]],
])("an error of %s is cut out of its log", (_, lines) => {
  expect(loggedErrors([nodeWith(["starting", ...lines, "got a request"])])).toEqual([
    { nodes: ["n0"], lines },
  ]);
});

test("ordinary lines are not errors, and long errors are shortened and stay text", () => {
  expect(loggedErrors([nodeWith(['got {"type":"error"}', "retry after error", "  at term 3"])])).toEqual([]);
  const long = ["Traceback (most recent call last):", ...Array(99).fill("  frame"), "Error: \u001b[2J"];
  const lines = errorLines(loggedErrors([nodeWith(long)]));
  expect([lines.length, lines.at(-1)]).toEqual([16, "  Error: \\u001b[2J"]);
});
