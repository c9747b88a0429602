import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Fault, randomFaults, simulate, type SystemModel } from "../index.ts";
import { models, worlds } from "./fixtures/random-worlds.ts";

const numRuns = deep(100, 3_000);
const nodes = ["A", "B", "C", "D", "E"];

/** The faults that a random plan may contain under a model, by kind. It may contain no other kinds. */
const allowed: Partial<Record<Fault["kind"], (model: SystemModel, fault: Fault) => boolean>> = {
  crash: ({ failures }) => failures.kind !== "none",
  restart: ({ failures }) => failures.kind === "crashRecovery",
  omit: ({ failures }) => failures.kind === "omission",
  pause: ({ timing }, fault) =>
    timing.kind === "asynchronous" ||
    (timing.kind === "partiallySynchronous" &&
      timing.of === "nodes" &&
      fault.kind === "pause" &&
      "atMs" in fault.on &&
      fault.on.atMs + fault.forMs <= timing.gstMs),
  partition: ({ links, timing }) =>
    links.loss !== null ||
    timing.kind === "asynchronous" ||
    (timing.kind === "partiallySynchronous" && timing.of !== "nodes"),
  drop: ({ links }) => links.loss !== null,
  duplicate: ({ links }) => links.duplication !== null,
  corrupt: ({ links }) => links.corruption !== null,
  skew: ({ clocks }, fault) =>
    clocks.kind === "stepping" && fault.kind === "skew" && Math.abs(fault.byMs) <= clocks.errorMs,
  corruptDisk: ({ storage }, fault) =>
    storage.kind !== "amnesic" &&
    fault.kind === "corruptDisk" &&
    !fault.outsideModel &&
    storage.corruptible.includes(fault.field),
};
const harmfulKinds: readonly Fault["kind"][] = ["crash", "omit", "corruptDisk"];

const namesOf = (plan: readonly Fault[], kinds: readonly Fault["kind"][]) =>
  plan.flatMap((fault) => (kinds.includes(fault.kind) && "node" in fault ? [String(fault.node)] : []));

describe("W4 a random plan", () => {
  it("W4 contains only legal faults, for at most f nodes, and every legal kind occurs in some plan", async () => {
    const seen = new Set<Fault["kind"]>();
    await fc.assert(
      fc.property(models, fc.nat(), fc.nat(12), (model, seed, count) => {
        const options = { seed, nodes, model, count, withinMs: 500 };
        const plan = randomFaults(options);
        expect(randomFaults(options)).toEqual(plan);
        for (const fault of plan) {
          seen.add(fault.kind);
          expect([fault, allowed[fault.kind]?.(model, fault)]).toEqual([fault, true]);
          if ("on" in fault && "atMs" in fault.on) expect(fault.on.atMs).toBeLessThanOrEqual(500);
        }
        const f = model.failures.kind === "none" ? 0 : model.failures.f;
        expect(new Set(namesOf(plan, harmfulKinds)).size).toBeLessThanOrEqual(f);
        const jumping = namesOf(plan, ["skew"]); // at most one jump per clock, because jumps add up
        expect(new Set(jumping).size).toBe(jumping.length);
      }),
      { numRuns },
    );
    expect([...seen].sort()).toEqual(Object.keys(allowed).sort());
  });

  it("W4 is accepted by every run under its model", async () => {
    await fc.assert(
      fc.property(worlds(), fc.nat(30), ({ protocol, options }, count) => {
        const { nodes, model, seed } = options;
        const faults = randomFaults({ nodes, model, seed, count, withinMs: 400 });
        expect(simulate(protocol, { ...options, faults }).options.faults).toEqual(faults);
      }),
      { numRuns },
    );
    covered({ seeds: numRuns });
  });
});
