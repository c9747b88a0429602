import { covered, deep } from "@lightcone/config/covered";
import {
  asynchronous,
  offsetClocks,
  type Protocol,
  simulate,
  storyOf,
  type SystemModel,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { isEarlierHybrid } from "../../src/logical-clocks/hybrid.ts";
import {
  eachPair,
  hybrid,
  isWithin,
  lamport,
  merged,
  type Vector,
  vector,
} from "../../src/logical-clocks/index.ts";
import { areConcurrent, isBefore } from "../../src/logical-clocks/vector.ts";
import type { Mutant } from "../../src/shared/mutant.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { hybridMutants, lamportMutants, vectorMutants } from "./mutants.ts";

const asynchronousModel = systemModel({ timing: asynchronous({ medianMs: 20 }) });
const offsetModel = systemModel({
  timing: synchronous({ deltaMs: 5 }),
  clocks: offsetClocks({ withinMs: 3 }),
});
const hurried = { everyMs: 1, epsilonMs: 6 };
const count = deep(40, 400);
const seeds = Array.from({ length: count }, (_, i) => i + 1);

/**
 * A pair of events that a clock orders wrongly. They are collected, because one `expect` for each pair would take too
 * long.
 */
type Wrong = { readonly seed: number; readonly a: unknown; readonly b: unknown };

describe("Lamport clocks", () => {
  const run = simulate(lamport({ acts: 2 }), { nodes: 3, model: asynchronousModel, seed: 6 });

  it("give a receipt a later time than the message", () => {
    expect(storyOf(run)).toMatchInlineSnapshot(`
      "0.000 ms  A  starts  sets "act" for 8.834
      0.000 ms  B  starts  sets "act" for 24.715
      0.000 ms  C  starts  sets "act" for 55.723
      8.834 ms  A  timer "act"  sets "act" for 20.313
      20.313 ms  A  timer "act"  sends Message {"time":3} to B (at 54.423)
      24.715 ms  B  timer "act"  sends Message {"time":2} to A (at 35.164)  sets "act" for 26.411
      26.411 ms  B  timer "act"  sends Message {"time":3} to A (at 43.991)
      35.164 ms  A  receives Message {"time":2} from B
      43.991 ms  A  receives Message {"time":3} from B
      54.423 ms  B  receives Message {"time":3} from A
      55.723 ms  C  timer "act"  sends Message {"time":2} to B (at 66.296)  sets "act" for 65.102
      65.102 ms  C  timer "act"  sends Message {"time":3} to A (at 127.991)
      66.296 ms  B  receives Message {"time":2} from C
      127.991 ms  A  receives Message {"time":3} from C"
    `);
    const flow = messageFlow(run, ({ time }) => String(time));
    expect(readme(import.meta.url)).toContain(flow);
  });

  it("respect happens-before for all pairs of events; the converse is false", () => {
    let ordered = 0;
    let orderedThoughConcurrent = 0;
    const wrong: Wrong[] = [];
    for (const seed of seeds) {
      const seen = simulate(lamport(), { nodes: 4, model: asynchronousModel, seed });
      expect(seen.violations).toEqual([]);
      eachPair(seen, (a, b, before) => {
        if (before && a.time >= b.time) wrong.push({ seed, a, b });
        if (before) ordered++;
        else if (a.time < b.time) orderedThoughConcurrent++;
      });
    }
    expect(wrong).toEqual([]);
    expect(ordered).toBeGreaterThan(100 * count);
    expect(orderedThoughConcurrent).toBeGreaterThan(100 * count); // the converse is false
    covered({ seeds: count });
  });
});

describe("vector clocks", () => {
  it("equal happens-before, for all pairs of events", () => {
    let concurrent = 0;
    const wrong: Wrong[] = [];
    for (const seed of seeds) {
      const seen = simulate(vector(), { nodes: 4, model: asynchronousModel, seed });
      expect(seen.violations).toEqual([]);
      eachPair(seen, (a, b, before) => {
        if (isBefore(a.time, b.time) !== before) wrong.push({ seed, a, b });
        if (areConcurrent(a.time, b.time)) concurrent++;
      });
    }
    expect(wrong).toEqual([]);
    expect(concurrent).toBeGreaterThan(100 * count);
    covered({ seeds: count });
  });

  const vectors: fc.Arbitrary<Vector> = fc.record({ A: fc.nat(3), B: fc.nat(3), C: fc.nat(3) });

  it("merge into the smallest vector that contains both", async () => {
    await fc.assert(
      fc.property(vectors, vectors, vectors, (a, b, other) => {
        const both = merged(a, b);
        expect(isWithin(a, both) && isWithin(b, both)).toBe(true);
        if (isWithin(a, other) && isWithin(b, other)) expect(isWithin(both, other)).toBe(true);
      }),
    );
  });

  it("are exactly one of before, after, equal, or concurrent", async () => {
    await fc.assert(
      fc.property(vectors, vectors, (a, b) => {
        const isSame = isWithin(a, b) && isWithin(b, a);
        expect([isBefore(a, b), isBefore(b, a), areConcurrent(a, b), isSame].filter(Boolean)).toEqual([true]);
      }),
    );
  });
});

describe("hybrid logical clocks", () => {
  it("respect happens-before, and stay within epsilon of physical time", () => {
    let aheadMs = 0;
    const wrong: Wrong[] = [];
    for (const seed of seeds) {
      const seen = simulate(hybrid(hurried), { nodes: 4, model: offsetModel, seed });
      expect(seen.violations).toEqual([]);
      eachPair(seen, (a, b, before) => {
        if (before && !isEarlierHybrid(a.time, b.time)) wrong.push({ seed, a, b });
        aheadMs = Math.max(aheadMs, b.time.l - b.time.physical);
      });
    }
    expect(wrong).toEqual([]);
    expect(aheadMs).toBeGreaterThan(3); // so one clock was behind, and another one ahead
    covered({ seeds: count });
  });
});

const suite = <State, Message extends Tagged, Timer extends string>(
  name: string,
  model: SystemModel,
  correct: Protocol<State, Message, Timer>,
  mutants: Readonly<Record<string, Mutant<Protocol<State, Message, Timer>>>>,
) =>
  describe(`the properties of ${name}`, () => {
    const run = (protocol: Protocol<State, Message, Timer>, seed: number) =>
      simulate(protocol, { nodes: 4, model, seed, trace: false });

    it("hold, and all goals are reached", () => {
      const reached = new Set(Object.keys(correct.sometimes!));
      for (const seed of seeds) {
        const { violations, unreached } = run(correct, seed);
        expect(violations).toEqual([]);
        for (const property of reached) if (!unreached.includes(property)) reached.delete(property);
      }
      expect([...reached]).toEqual([]);
      covered({ seeds: count });
    });

    it.each(Object.entries(mutants))("catch the mutant: %s", (_, { protocol, killedBy }) => {
      const first = seeds.find((seed) =>
        run(protocol, seed).violations.some(({ property }) => property === killedBy),
      );
      expect(first, `no seed shows that "${killedBy}" fails`).toBeDefined();
      covered({ seeds: first! });
    });
  });

suite("Lamport clocks", asynchronousModel, lamport(), lamportMutants());
suite("vector clocks", asynchronousModel, vector(), vectorMutants());
suite("hybrid logical clocks", offsetModel, hybrid(hurried), hybridMutants(hurried));
