import { covered, deep } from "@lightcone/config/covered";
import { drifting, duplicate, links, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { benOr } from "../../src/ben-or/ben-or.ts";
import { slowNodes } from "../../src/slow-nodes/slow-nodes.ts";
import { bank, writeAhead } from "../../src/stable-storage/bank.ts";
import { stepsBeyond } from "./beyond.ts";
import { runOf } from "./judge.ts";
import { trial } from "./trial.ts";

const declarations = Object.values(import.meta.glob("../*/trials.ts", { eager: true }))
  .flatMap(Object.values)
  .filter((value) => value?.excludes);
const named = (name) => declarations.find((declaration) => declaration.name === name);

/** These trials check only the promises that survive without some of the assumptions. */
const partial = [
  "SWIM with lost and late messages",
  "The leased lock",
  "Ping, without a bound on time,",
  "Two generals, with losses,",
];

const seeds = Array.from({ length: deep(1, 30) }, (_, place) => place + 1);
const longest = deep(500, 3_000);
const runUpTo = (events, declaration, drawn) =>
  runOf(declaration, { ...drawn, options: { ...drawn.options, until: { ...drawn.options.until, events } } });

/** The failure of a run that names no missing assumption, or null. */
function unexplained(declaration, drawn) {
  try {
    const run = runUpTo(longest, declaration, drawn);
    const violated = run.violations.map(({ property }) => property);
    if (run.missingAssumptions.length > 0 || violated.some((name) => name.includes("assum"))) return null;
    return violated[0] ?? (run.metrics.events < longest ? declaration.wrong?.(run) : null) ?? null;
  } catch (error) {
    return error.message.includes(" assumes") ? null : error.message;
  }
}

describe.each(declarations)("$name", (declaration) => {
  it("is safe beyond its declaration, or names the missing assumption", { tags: "deep" }, () => {
    for (const [step, draw] of stepsBeyond(declaration)) {
      for (const seed of seeds)
        expect(unexplained(declaration, draw(seed)), `${step}, seed ${seed}`).toBeNull();
      covered({ seeds: seeds.length });
    }
  });

  it("declares assumptions, which its own trials guarantee", () => {
    const runs = [1, 2, 3, 4, ...seeds].map((seed) => runUpTo(1, declaration, trial(declaration, seed)));
    expect(runs[0].protocol.assumes).toBeDefined();
    const missing = runs.flatMap((run) => run.missingAssumptions);
    expect(missing.length > 0, missing[0]).toBe(partial.includes(declaration.name));
  });
});

it("a protocol that hides its assumptions is caught", () => {
  const ping = named("Ping");
  const silent = { ...ping, protocol: (options) => ({ ...ping.protocol(options), assumes: {} }) };
  const draw = new Map(stepsBeyond(silent)).get("options for another model");
  expect(unexplained(silent, draw(2))).toContain("strong accuracy");
});

const timing = synchronous({ deltaMs: 20 });

it("a bank without retries says that a repeated order is beyond it", () => {
  const options = {
    nodes: 2,
    model: systemModel({ timing, links: links({ duplication: 0 }) }),
    faults: [duplicate("B", "A", { nth: 1, againAfterMs: 5 })],
  };
  expect(simulate(bank(), options).missingAssumptions).toEqual(["no message arrives twice"]);
  expect(simulate(bank(writeAhead, { retryMs: 100 }), options).missingAssumptions).toEqual([]);
});

it("slow nodes say that they were not told of the drift", () => {
  const options = { nodes: 3, model: systemModel({ timing, clocks: drifting({ rho: 0.1 }) }) };
  expect(simulate(slowNodes(), options).missingAssumptions).toEqual(["no clock drifts"]);
  expect(simulate(slowNodes({ rho: 0.1 }), options).missingAssumptions).toEqual([]);
});

it("Ben-Or refuses a fault limit with which one step would never end", () => {
  expect(() =>
    simulate(benOr({ inputs: [0, 1], f: 1 }), { nodes: 2, model: systemModel({ timing }) }),
  ).toThrow("Ben-Or assumes at least 3 nodes");
});

it("Bitcoin names the torn write that took a block from its chain", () => {
  const draw = new Map(stepsBeyond(named("Bitcoin"))).get("torn writes");
  expect(() => runOf(named("Bitcoin"), draw(30))).toThrow("no crash tears a write to disk");
});

it("Dynamo says that its replicas cannot converge if a node stays down", () => {
  const draw = new Map(stepsBeyond(named("Dynamo"))).get("omissions");
  expect(runOf(named("Dynamo"), draw(21)).missingAssumptions).toEqual(["crashed nodes come back"]);
});
