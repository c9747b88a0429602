import { checkTransactions, type IsolationLevel } from "@lightcone/checkers/transactions";
import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { type RandomOptions, runRandom } from "../../src/isolation/index.ts";
import { levels } from "../../src/isolation/levels.ts";
import { mutants } from "./mutants.ts";

const count = deep(6, 150);
const seeds = Array.from({ length: count }, (_, i) => i + 1);
const verdictOf = (options: RandomOptions, seed: number) =>
  checkTransactions(runRandom({ transactions: 60, ...options, seed }).history);
const sometimesViolates = (options: RandomOptions, level: IsolationLevel) =>
  seeds.some((seed) => verdictOf(options, seed).levels[level].kind === "violated");

describe("random histories", () => {
  const cases: [RandomOptions, kept: IsolationLevel, broken: IsolationLevel | null][] = [
    [{ level: "read uncommitted" }, "read-uncommitted", "read-committed"],
    [{ level: "read committed" }, "read-committed", "snapshot-isolation"],
    [{ level: "read committed" }, "read-committed", "repeatable-read"],
    [{ level: "MySQL repeatable read" }, "read-committed", "repeatable-read"],
    [{ level: "snapshot isolation" }, "snapshot-isolation", "serializable"],
    [{ level: "repeatable read" }, "strict-serializable", null],
    [{ level: "serializable" }, "strict-serializable", null],
    [{ level: "serializable", clients: 8, keys: 8 }, "strict-serializable", null],
    [{ level: "repeatable read", replicas: 2 }, "serializable", "strict-serializable"],
    [{ level: "serializable", replicas: 2 }, "snapshot-isolation", "strict-serializable"],
    [
      { level: "serializable", replicas: 2, reorders: true, keys: 6, transactions: 200 },
      "read-committed",
      "snapshot-isolation",
    ],
  ];

  it.each(cases)("of %j satisfy %s, and some violate %s", (options, kept, broken) => {
    for (const seed of seeds)
      expect(verdictOf(options, seed).levels[kept], `seed ${seed}`).toMatchObject({ kind: "holds" });
    if (broken) expect(sometimesViolates(options, broken)).toBe(true);
    covered({ seeds: count });
  });

  it("without isolation sometimes violate read uncommitted", () => {
    expect(sometimesViolates({ level: "no isolation" }, "read-uncommitted")).toBe(true);
  });

  it.each(Object.keys(levels) as (keyof typeof levels)[])(
    "of %s end every transaction and commit most",
    (level) => {
      const { history } = runRandom({ level, transactions: 200 });
      expect(history).toHaveLength(2 * new Set(history.map(({ id }) => id)).size);
      expect(history.filter(({ kind }) => kind === "ok").length).toBeGreaterThan(80);
    },
  );

  it.each(Object.entries(mutants))("catch the mutant: %s", (_, { protocol, killedBy }) => {
    expect(sometimesViolates({ level: protocol }, killedBy as IsolationLevel)).toBe(true);
  });
});

it.each([
  [{ level: "snapshot-isolation" }, 'did you mean "snapshot isolation"?'],
  [{ level: "__proto__" }, 'use one of "no isolation"'],
  [
    { level: { reads: "snapshot" } },
    "The rule locksWrites of runRandom is undefined: use one of true, false.",
  ],
  [{ level: "serializable", client: 2 }, 'did you mean "clients"?'],
  [{ level: "serializable", transactions: 1e9 }, "from 1 to 100,000"],
  [{ level: "serializable", reorders: "yes" }, "give true or false"],
  [undefined, "runRandom needs a level"],
])("runRandom refuses %j", (options, message) => {
  expect(() => runRandom(options as never)).toThrow(message);
});
