import { quorums } from "@lightcone/checkers/impossibility";
import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { inBrief } from "../../src/slow-nodes/in-brief.ts";
import { type Bit, decision, slowNodes, type State, trial } from "../../src/slow-nodes/index.ts";
import { agreement } from "../../src/slow-nodes/properties.ts";
import { rules } from "../../src/slow-nodes/slow-nodes.ts";
import { attacks } from "../../src/slow-nodes/traitors.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { mutants } from "./mutants.ts";
import { lateMessages, lateRiser } from "./runs.ts";
import { undecided } from "./trial.ts";

const decides = ({ decision }: State) => (decision === null ? null : `decides ${decision}`);

/** Checks many seeds: no property is violated, all nodes decide in time, and every `sometimes` happens in some run. */
function holds(count: number, of: (seed: number) => ReturnType<typeof trial>): void {
  const runs = Array.from({ length: count }, (_, i) => of(i + 1));
  const wrong = runs.filter((run) => run.violations.length > 0 || undecided(run).length > 0);
  expect(wrong.map(({ options, violations }) => [options.seed, violations])).toEqual([]);
  const { sometimes } = slowNodes();
  expect(Object.keys(sometimes!).filter((name) => runs.every((run) => run.unreached.includes(name)))).toEqual(
    [],
  );
  covered({ seeds: count });
}

describe("consensus among slow nodes", () => {
  it("of two nodes that lock different values, one sees that a later phase has begun", () => {
    const run = lateRiser();
    expect([run.violations, undecided(run)]).toEqual([[], []]);
    expect(readme(import.meta.url)).toContain(messageFlow(run, decides, inBrief));
  });

  it("whenever B wakes up, either its lock is seen in time or it sees the later phase", () => {
    const wakesMs = Array.from({ length: 57 }, (_, i) => 15 + 5 * i);
    const decided = wakesMs.map((at) => {
      const run = lateRiser(at);
      expect([run.violations, undecided(run)]).toEqual([[], []]);
      return run.worldAt(run.metrics.events - 1).nodes[1]!.state!.decision;
    });
    expect(new Set(decided)).toEqual(new Set([0, 1]));
    covered({ seeds: wakesMs.length });
  });

  it.each([2, 3, 5])("any number of %i nodes may crash", (nodes) => {
    holds(deep(20, 600), (seed) => trial({ seed, nodes }));
  });

  it.each(attacks)("one of three, or two of five, may lie: %s", (attack) => {
    holds(deep(8, 240), (seed) =>
      trial({ seed, attack, ...(seed % 4 === 0 ? { nodes: 5, t: 2 } : { nodes: 3, t: 1 }) }),
    );
  });

  it.each(Object.entries(mutants))("fails if a node %s", (_, { rules, killedBy, trial: how }) => {
    expect(trial(how).violations).toEqual([]);
    expect(trial({ ...how, rules }).violations.map(({ property }) => property)).toContain(killedBy);
  });
});

describe("outside its model", () => {
  it("late messages break agreement without any failure", () => {
    const run = lateMessages();
    expect(run.violations.map(({ property }) => property)).toEqual([agreement]);
    expect(readme(import.meta.url)).toContain(messageFlow(run, decides, inBrief));
  });

  it("the proof that half of the nodes are not enough with late messages refutes it too", () => {
    const attempt = { protocol: (inputs: readonly Bit[]) => slowNodes({ inputs }), decision };
    const answer = quorums(attempt, { nodes: 2, f: 1 });
    expect(answer).toMatchObject({ kind: "refuted", breaks: "agreement: no two nodes decide differently" });
  });

  it("two traitors of four are too many: with t + 1 witnesses their silence blocks it, with t they cause disagreement", () => {
    const four = { nodes: 4, t: 2 } as const;
    const silent = trial({ ...four, seed: 1, attack: "says nothing" });
    expect([silent.violations, undecided(silent)]).toEqual([[], ["C", "D"]]);
    const split = trial({
      ...four,
      seed: 4,
      attack: "says the contrary to some",
      rules: { ...rules, witnesses: (t) => t },
    });
    expect(split.violations.map(({ property }) => property)).toContain(agreement);
  });
});
