import { covered, deep } from "@lightcone/config/covered";
import {
  constant,
  crash,
  crashRecovery,
  type Fault,
  links,
  offsetClocks,
  openLoop,
  restart,
  simulate,
  synchronous,
  type SystemModel,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { play, underLoad } from "../../src/profile-call/play.ts";
import { nodesOf, type Options, shop } from "../../src/profile-call/options.ts";
import { profileCall } from "../../src/profile-call/profile-call.ts";
import { clocksAgree, durability } from "../../src/profile-call/properties.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("the profile call satisfies its properties in random trials", () => {
  const count = deep(10, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a duplicate request for a page earns no second part of a retry", () => {
  const work: Options["work"] = [{ weight: 1, takes: { afterMs: 1 }, isOk: false }];
  const run = simulate(profileCall({ work, budget: { earned: 1, saved: 10 } }), {
    nodes: nodesOf(shop),
    model: systemModel({
      timing: synchronous({ deltaMs: 5 }),
      links: links({ latency: constant({ ms: 5 }), duplication: 1 }),
    }),
    workload: openLoop({
      clients: 1,
      operations: 1,
      every: { afterMs: 1 },
      mix: [{ operation: {} }],
      at: "front",
    }),
    until: { timeMs: 1_000 },
  });
  expect(run.violations).toEqual([]);
});

it("a breaker lets another call through if the page no longer waits for the last one", () => {
  const options: Partial<Options> = {
    services: [{ name: "user", replicas: ["user"], isRequired: true, writes: false }],
    deadlineMs: 20,
    tries: 1,
    breaker: { failures: 1, window: 1, coolMs: 50 },
    work: [
      { weight: 1, takes: { afterMs: 1 }, isOk: false },
      { weight: 1, takes: { afterMs: 30 }, isOk: true }, // the deadline comes first
      { weight: 2, takes: { afterMs: 1 }, isOk: true },
    ],
  };
  const { history } = play(options, { pages: 200, everyMs: 100, seed: 1 });
  const outcomes = history.filter(({ kind }) => kind !== "invoke").map(({ kind }) => kind);
  expect(outcomes.slice(100).filter((kind) => kind === "ok").length).toBeGreaterThan(30);
});

type Change = {
  readonly model: Partial<SystemModel>;
  readonly faults?: readonly Fault[];
  readonly seed?: number;
};

/** Requests five pages in a changed model. */
function fivePages(options: Partial<Options>, { model, faults = [], seed = 1 }: Change) {
  const load = underLoad(options, { pages: 5, everyMs: 50, seed, faults });
  const run = simulate(profileCall(options), { ...load, model: { ...load.model, ...model } });
  const violated = run.violations.map(({ property }) => property);
  return { violated, refused: run.history.filter(({ kind }) => kind === "fail").length };
}

it("a server that restarts keeps the effects that it has confirmed only if it has a disk", () => {
  const faults = [crash("history", { atMs: 400 }), restart("history", { atMs: 410 })];
  const [without, within] = [false, true].map((hasDisks) =>
    fivePages({ hasDisks }, { model: { failures: crashRecovery({ f: 1 }) }, faults }),
  );
  expect(without!.violated).toEqual([durability]);
  expect(within!.violated).toEqual([]);
});

it.each([
  { what: "ahead drop all calls", seed: 1, instants: { violated: [], refused: 5 } },
  { what: "behind begin calls too late", seed: 2, instants: { violated: [clocksAgree], refused: 0 } },
])("servers whose clocks are $what, unless calls carry the remaining time", ({ seed, instants }) => {
  const change = { model: { clocks: offsetClocks({ withinMs: 5_000 }) }, seed };
  expect(fivePages({}, change)).toEqual(instants);
  expect(fivePages({ carriesRemainingTime: true }, change)).toEqual({ violated: [], refused: 0 });
});
