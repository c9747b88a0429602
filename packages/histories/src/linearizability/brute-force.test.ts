import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { randomHistories } from "../history/fixtures/random-history.ts";
import { operationsOf } from "../history/operation.ts";
import { checkLinearizability } from "./check-linearizability.ts";
import { explains, inTime } from "./fixtures/brute-force.ts";
import { isLinearization } from "./fixtures/is-linearization.ts";
import { shapes } from "./fixtures/shapes.ts";

describe("L1 compared with a checker that tries all orders", () => {
  it.each(Object.entries(shapes))("%s: the same verdict", async (_, shape) => {
    const runs = deep(100, 1_500);
    const counts = { ok: 0, illegal: 0, unknown: 0 };
    await fc.assert(
      fc.property(randomHistories(shape), (history) => {
        const { specification } = shape;
        const operations = operationsOf(history);
        const verdict = checkLinearizability(specification, history);
        counts[verdict.kind]++;
        expect(verdict.kind).toBe(explains(specification, operations, inTime) ? "ok" : "illegal");
        if (verdict.kind === "ok") {
          expect(isLinearization(specification, operations, verdict.linearization)).toBe(true);
          return;
        }
        if (verdict.kind === "unknown") return;
        // The reported prefix must be the longest linearizable one, and the linearization must explain it.
        const { blocking, prefix, part } = verdict.evidence;
        expect(prefix.events).toBe(blocking.returned);
        const own = (events: number) =>
          operationsOf(history.slice(0, events)).filter(
            ({ operation }) => part === null || specification.partition!(operation) === part,
          );
        expect(explains(specification, own(prefix.events), inTime)).toBe(true);
        expect(explains(specification, own(prefix.events + 1), inTime)).toBe(false);
        const placed = prefix.linearization.map(({ operation, state }) => ({
          operation: own(prefix.events).find(({ id }) => id === operation.id)!,
          state,
        }));
        expect(isLinearization(specification, own(prefix.events), placed)).toBe(true);
      }),
      { numRuns: runs },
    );
    expect(counts.unknown).toBe(0);
    expect(Math.min(counts.ok, counts.illegal) / runs).toBeGreaterThan(0.1);
    covered({ seeds: runs });
  });
});
