import { checkLinearizability, register, shrink } from "@lightcone/checkers";
import { judge, overSeeds } from "@lightcone/checkers/judge";
import * as sim from "@lightcone/simulation";
import { expect, test } from "vitest";
import { answerQuestion } from "./answer.ts";
import { present } from "./present.ts";
import { trackOrigins } from "./track-origins.ts";

const { simulate, sweep } = trackOrigins(sim);
const ask = (value: unknown, question: object) =>
  answerQuestion(value, question, { spend() {} }, shrink).data;
const open = (value: unknown, of = {}, at?: object) => ask(value, { kind: "open", of, at });

const { setTimer, reply } = sim.effects();
const tick = setTimer("tick", { afterMs: 1 });
const small = "counts stay small";
const counting = (limit: number, ballast = "") =>
  sim.defineProtocol({
    name: "counting",
    init: () => [{ count: 0, isWarm: false, ballast }, tick],
    onTimer: { tick: (state) => [{ ...state, count: state.count + 1, isWarm: state.count >= 4 }, tick] },
    onMessage: {},
    always: { [small]: (nodes) => nodes.every(({ state }) => state.count < limit) },
  });
const model = sim.systemModel({ timing: sim.asynchronous(), failures: sim.crashStop({ f: 1 }) });
const options = { nodes: 2, model, until: { timeMs: 30 } };
const crashAfter = (at: number) => ({
  kind: "fork",
  without: [],
  edits: [{ at, edit: sim.crash("A", { afterEvents: at + 1 }) }],
});

test("a seed of a sweep opens at its violation, shrinks, and opens again after a fix", () => {
  const swept = (limit: number) => sweep(counting(limit), options, { from: 7, count: 2 });
  const of = { seed: 8, property: small };
  const { execution, event, failure } = open(swept(10), of);
  expect(execution.fingerprint).toBe(sim.simulate(counting(10), { ...options, seed: 8 }).fingerprint);
  expect([event, failure.says]).toEqual([execution.violations[0].event, `Violation: “${small}” is false.`]);
  expect(open(swept(10), { ...of, size: "shrunk" }).execution.total).toBeLessThan(execution.total / 2);
  expect(open(swept(99), of).failure).toBeNull();
});

test("a run that is too large for a picture can be searched and changed", { tags: "deep" }, () => {
  const run = simulate(counting(900, "x".repeat(5_000)), { nodes: 1, model, until: { timeMs: 1_000 } });
  const { skipped, violations } = present(run).data;
  expect([skipped > 0, skipped + violations[0].event]).toEqual([true, 900]);
  expect(open(run, {}, { node: 0, path: ["isWarm"], from: 900, way: -1 }).event).toBe(5);
  expect(open(run, {}, { node: 0, path: ["isWarm"], from: 5, way: 1 }).message).toContain("No later event");
  const fork = ask(run, { ...crashAfter(890), skipped });
  expect([fork.gone[0] + skipped, fork.added[0] + fork.execution.skipped]).toEqual([891, 891]);
});

test("the evidence of a check takes faults, and its seed runs after the check passes", () => {
  const judged = (limit: number) =>
    judge({ small: () => overSeeds(counting(limit), { ...options, nodes: 1 }, { count: 2 }) });
  const of = { finding: "check 1" };
  expect(ask(judged(10), { ...crashAfter(3), of }).verdict).toBe("Nothing fails in your run.");
  expect(open(judged(10), { ...of, size: "original" }).execution.total).toBeGreaterThan(25);
  expect(open(judged(99), { ...of, seed: 1 }).failure).toBeNull();
  expect(open(judged(10), { finding: "unknown" }).message).toContain("no run");
});

test("a passing check offers its seeds only if it has runs", () => {
  const judgment = judge({ plain: () => true, seeded: () => overSeeds(counting(99), options, { count: 1 }) });
  expect(present(judgment).data.findings.map(({ canRerun }) => canRerun)).toEqual([undefined, true]);
});

test("a property of the history opens at the response that violates it", () => {
  const forgetful = sim.defineProtocol({
    name: "forgetful",
    onTimer: {},
    init: () => [0],
    onMessage: {},
    onRequest: (state, { id }) => [state, reply(id, null)],
  });
  const operation = (n: number) => (n === 3 ? { f: "write", value: 1 } : { f: "read" });
  const served = {
    nodes: 1,
    model,
    workload: sim.closedLoop({ clients: 1, operations: 8, timeoutMs: 5_000, mix: [{ operation }] }),
  };
  const holds = { linearizable: ({ history }) => checkLinearizability(register, history).kind === "ok" };
  const summary = sweep(forgetful, served, { from: 1, count: 2, holds });
  expect(summary.failed.linearizable).toEqual({ runs: 2, hits: 2, firstSeed: 1 });
  const { history } = simulate(forgetful, { ...served, seed: 1 });
  expect(present(history).data.hasRun).toBe(true);
  expect(open(summary, { seed: 1 }).event).toBe(open(history, {}, { client: "c1", request: "c1-4" }).event);
  expect(open(summary, { seed: 1, property: "linearizable", size: "shrunk" }).note).toMatch(/^Shrunk from/);
  expect(() => sweep(forgetful, served, { from: 1, count: 1, holds: { odd: () => ({}) } })).toThrow(
    "true or false",
  );
});
