import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { termination } from "@lightcone/checkers/impossibility";
import { randomAttack } from "./attacks.ts";
import { candidates } from "./candidates/index.ts";
import { places } from "./matrix.ts";
import { attackOn, entryOf, isGuaranteed, matrix } from "./record.ts";
import { failures, timings } from "./settings.ts";
import { boundOf } from "./table-one.ts";
import { evidenceFor, tableOf, verdictOf } from "./table.ts";
import { trial } from "./trial.ts";

const keyOf = ({ protocol, timing, failures, nodes }: (typeof places)[number]) =>
  `${protocol}, ${timing}, ${failures}, ${nodes}`;
const candidateOf = (name: string) => candidates.find((candidate) => candidate.name === name)!;
const settings = failures.flatMap((failure) => timings.map((timing) => ({ timing, failures: failure })));

describe("the recorded matrix", () => {
  it("has every entry exactly once", () => {
    expect(matrix.map(keyOf).sort()).toEqual(places.map(keyOf).sort());
  });

  it("contains attacks that break the protocols again", () => {
    const broken = matrix.flatMap((entry) => {
      const finding = entry.safety ?? (entry.liveness === "FLP" ? null : entry.liveness);
      return finding ? [{ entry, finding }] : [];
    });
    const share = broken.filter((_, i) => i % deep(16, 1) === 0);
    for (const { entry, finding } of share) {
      const run = trial(candidateOf(entry.protocol), entry, entry, attackOn(entry), { trace: false });
      const properties = run.violations.map(({ property }) => property);
      expect({ ...entry, properties }).toMatchObject({
        properties: expect.arrayContaining([finding.breaks]),
      });
    }
    expect(broken.length).toBeGreaterThan(300);
    covered({ seeds: share.length });
  });
});

describe("the guarantees of the authors", () => {
  const guaranteed = matrix.filter(isGuaranteed);

  it("hold, and without bounds on delays only protocols that toss coins are certain to terminate", () => {
    for (const entry of guaranteed) {
      const { tossesCoins = false } = candidateOf(entry.protocol);
      const mayNeverEnd = entry.timing === "asynchronous" && !tossesCoins;
      expect(entry).toMatchObject({ safety: null, liveness: mayNeverEnd ? "FLP" : null });
    }
    expect(guaranteed.length).toBeGreaterThan(50);
  });

  it("hold against attacks that are not recorded", { tags: "deep" }, () => {
    for (const [i, entry] of guaranteed.entries())
      for (let seed = 1_000 + i; seed < 1_000 + i + 3; seed++) {
        const attack = randomAttack(entry, entry, seed);
        const run = trial(candidateOf(entry.protocol), entry, entry, attack, { trace: false });
        const broken = run.violations.filter(
          ({ property }) => property !== termination || entry.liveness !== "FLP",
        );
        expect({ ...entry, seed, broken }).toMatchObject({ broken: [] });
      }
    covered({ seeds: guaranteed.length * 3 });
  });
});

describe("table I of Dwork, Lynch and Stockmeyer", () => {
  it.each(settings)(
    "$failures, $timing: a protocol holds at the bound, and not with one node fewer",
    (setting) => {
      const bound = boundOf(setting);
      const evidence = evidenceFor(setting);
      if (bound === "infinity") return expect(evidence).toBe("cited");
      expect(evidence).toMatch(bound === "t" ? /^\S.* holds with 4$/ : / holds with [34], and \S/);
      if (bound === "2t + 1" || bound === "3t + 1")
        expect(evidence).toMatch(/, and (gets stuck|disagrees) with [23]$/);
    },
  );
});

it("a table has a row for each protocol, and its cells set the inputs of the lesson", () => {
  const { columns, rows } = tableOf("lies");
  expect(columns).toHaveLength(6);
  expect(rows.map(([name]) => name)).toEqual(candidates.map(({ name }) => name));
  const raft = rows.find(([name]) => name === "Raft")!;
  const entry = entryOf({ protocol: "Raft", timing: "synchronous", failures: "lies", fewer: false })!;
  expect(raft[1]).toEqual({ text: verdictOf(entry), turns: { protocol: "Raft", timing: "synchronous" } });
});
