import { explore } from "@lightcone/checkers";
import { covered } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { externalConsistency, standardRules } from "../../src/spanner/index.ts";
import { exactReads } from "./client-history.ts";
import { mutants } from "./mutants.ts";
import { type Scene, trueTimePasses } from "./true-time-passes.ts";

const writes = (...keys: string[]) => ({ writes: keys });
const adds = (...keys: string[]) => ({ reads: keys, writes: keys });

/** Two transactions in different groups. */
const apart = { transactions: [writes("x"), writes("y")], untilMs: 3 };
/** Two transactions that read and write the same key. */
const together = { transactions: [adds("x"), adds("x")], untilMs: 3 };

describe("in every order of events, with all clock readings within their bounds", () => {
  const exhausted = (scene: Scene) => {
    const { verdict, unreached, distinct } = explore(trueTimePasses(scene));
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    covered({ states: distinct });
    return distinct;
  };

  it("a transfer between two groups and a writer in each are externally consistent", { tags: "deep" }, () => {
    const transactions = [writes("x"), adds("x", "y"), writes("y")];
    const states = exhausted({ transactions, untilMs: 6, widthMs: 2 });
    expect(states).toBe(167_661);
  });

  it(
    "a transaction that lost its read locks does not commit, even if its read request arrives twice",
    { tags: "deep" },
    () => {
      expect(exhausted({ ...together, arrivals: 2 })).toBe(9_268);
    },
  );
});

describe("the shortest counterexample", () => {
  const found = (...given: Parameters<typeof trueTimePasses>) => {
    const { verdict, distinct } = explore(trueTimePasses(...given));
    covered({ states: distinct });
    if (verdict.kind !== "illegal") return { property: null, steps: [] };
    const { property, steps } = verdict.counterexample;
    return { property, steps: steps.slice(1).map(({ label }) => label) };
  };

  it("without the commit wait", () => {
    const { rules } = mutants["nobody waits until a timestamp has passed"]!;
    expect(found(apart, rules)).toMatchInlineSnapshot(`
      {
        "property": "external consistency: what begins after a commit gets a later timestamp",
        "steps": [
          "A, at 0 to 1 ms, receives Commit from T1",
          "B, at 0 to 1 ms, receives Commit from T2",
        ],
      }
    `);
  });

  it("with a clock that is one millisecond outside its bound", () => {
    expect(found({ ...apart, lateMs: { B: 1 } })).toMatchInlineSnapshot(`
      {
        "property": "external consistency: what begins after a commit gets a later timestamp",
        "steps": [
          "A, at -1 to 0 ms, receives Commit from T1",
          "1 ms passes",
          "A, at 1 to 2 ms, looks whether its commit wait is over",
          "B, at -1 to 0 ms, receives Commit from T2",
          "1 ms passes",
          "B, at 1 to 2 ms, looks whether its commit wait is over",
        ],
      }
    `);
    expect(found({ ...apart, lateMs: { A: -1 } }).property).toBe(externalConsistency);
  });

  it("if a commit accepts locks that were lost and acquired again", { tags: "deep" }, () => {
    const rules = { ...standardRules, areSameLocks: () => true };
    expect(found(together, rules).property).toBeNull();
    const { property, steps } = found({ ...together, arrivals: 2 }, rules);
    expect(property).toBe(exactReads);
    expect(steps).toHaveLength(11);
  });

  it("if write locks ignore read locks", () => {
    const { rules } = mutants["who writes does not mind who has read"]!;
    const { property, steps } = found(together, rules);
    expect(property).toBe(exactReads);
    expect(steps).toHaveLength(10);
  });
});
