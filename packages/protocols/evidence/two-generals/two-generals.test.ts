import { explore } from "@lightcone/checkers";
import { covered } from "@lightcone/config/covered";
import { drop, lossy, simulate, storyOf, synchronous, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { twoGenerals } from "../../src/two-generals/index.ts";
import { agreement } from "../../src/two-generals/two-generals.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { mutants } from "./mutants.ts";

const lossModel = (probability: number) =>
  systemModel({ timing: synchronous({ deltaMs: 50 }), links: lossy({ probability }) });

const decisionsOf = (options: Parameters<typeof twoGenerals>[0], probability: number, seed: number) => {
  const run = simulate(twoGenerals(options), { nodes: 2, model: lossModel(probability), seed });
  return { run, decisions: run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!.decision) };
};

/** The share of each outcome over many seeds. */
const outcomes = (options: Parameters<typeof twoGenerals>[0], probability: number, count: number) => {
  const tally = { attack: 0, disagreement: 0, nobody: 0 };
  for (let seed = 1; seed <= count; seed++) {
    const [a, b] = decisionsOf(options, probability, seed).decisions;
    tally[a !== b ? "disagreement" : a === "attack" ? "attack" : "nobody"] += 1 / count;
  }
  covered({ seeds: count });
  return tally;
};

/** Four standard deviations of a share of `count` seeds. */
const within = (p: number, count: number) => 4 * Math.sqrt((p * (1 - p)) / count);

describe("Two Generals", () => {
  it("attack together if no letter is lost", () => {
    for (const letters of [1, 2, 3, 4, 7]) {
      expect(decisionsOf({ letters }, 0, 1).decisions).toEqual(["attack", "attack"]);
    }
  });

  it("disagree if the last letter is lost: its writer attacks alone", () => {
    const run = simulate(twoGenerals({ letters: 2 }), {
      nodes: ["A", "B"],
      model: lossModel(0),
      seed: 1,
      faults: [drop("B", "A", { nth: 1 })],
    });
    expect(storyOf(run)).toMatchInlineSnapshot(`
      "0.000 ms  A  starts  sends Letter {"number":1} to B (at 9.183)  sets "dawn" for 1000.000
      0.000 ms  B  starts  sets "dawn" for 1000.000
      9.183 ms  B  receives Letter {"number":1} from A  sends Letter {"number":2} to A (lost)
      1000.000 ms  A  timer "dawn"
      1000.000 ms  B  timer "dawn"  VIOLATES agreement: both attack or neither does"
    `);
    expect(run.violations.map(({ property }) => property)).toEqual([agreement]);
    const flow = messageFlow(run, ({ decision }) => (decision === "none yet" ? null : decision));
    expect(readme(import.meta.url)).toContain(flow);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    "with up to %i letters, agree in every order of events without losses, but not with one loss",
    (letters) => {
      const [without, withOne] = [0, 1].map((losses) =>
        explore(twoGenerals({ letters }), {
          nodes: 2,
          model: lossModel(0.5),
          time: { tickMs: 50 },
          bounds: { losses },
        }),
      );
      expect([without!.verdict.kind, without!.unreached]).toEqual(["ok", []]);
      expect(counterexampleOf(withOne!).property).toBe(agreement);
      covered({ states: without!.distinct });
    },
  );

  it.each(Object.entries(mutants()))("violate a property when %s", (_, { protocol, killedBy }) => {
    const faults = [drop("A", "B", { nth: 1 })];
    const [lost, delivered] = [faults, []].map((given) =>
      simulate(protocol, { nodes: 2, model: lossModel(0), seed: 1, faults: given }),
    );
    expect([...lost!.violations.map(({ property }) => property), ...delivered!.unreached]).toContain(
      killedBy,
    );
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8])("with up to %i letters, disagree if the last one is lost", (letters) => {
    const [from, to] = letters % 2 === 1 ? ["A", "B"] : ["B", "A"];
    const faults = [drop(from!, to!, { nth: Math.ceil(letters / 2) })];
    const run = simulate(twoGenerals({ letters }), { nodes: 2, model: lossModel(0), seed: 1, faults });
    expect(run.violations).toHaveLength(1);
  });

  // Closed form: with t letters, each lost with probability p, the generals disagree if only the last one is lost.
  it.each([
    [1, 0.3],
    [2, 0.3],
    [4, 0.3],
    [3, 0.5],
  ])(
    "with up to %i letters and loss %f, disagree as often as the formula says",
    { tags: "deep" },
    (letters, p) => {
      const count = 6_000;
      const { attack, disagreement, nobody } = outcomes({ letters }, p, count);
      const expected = { attack: (1 - p) ** letters, disagreement: p * (1 - p) ** (letters - 1) };
      expect(Math.abs(attack - expected.attack)).toBeLessThan(within(expected.attack, count));
      expect(Math.abs(disagreement - expected.disagreement)).toBeLessThan(
        within(expected.disagreement, count),
      );
      expect(attack + disagreement + nobody).toBeCloseTo(1);
    },
  );

  it.each([
    [1, 0.3],
    [3, 0.3],
    [5, 0.5],
  ])("with %i messengers and loss %f, disagree with probability p^k", { tags: "deep" }, (messengers, p) => {
    const count = 6_000;
    const { attack, disagreement } = outcomes({ messengers, letters: 1 }, p, count);
    expect(Math.abs(disagreement - p ** messengers)).toBeLessThan(within(p ** messengers, count));
    expect(attack + disagreement).toBeCloseTo(1); // the general that gives the order always attacks
  });
});
