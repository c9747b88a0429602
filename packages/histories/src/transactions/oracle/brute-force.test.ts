import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { checkTransactions } from "../check-transactions.ts";
import { isolationLevels } from "../levels.ts";
import { eventsOf, print } from "./fixtures/notation.ts";
import { objectionsTo, openLevels } from "./fixtures/objections.ts";
import { randomAttempts } from "./fixtures/random-attempts.ts";
import { shapes } from "./fixtures/shapes.ts";

const seeds = deep(200, 3000);

const everywhere = [
  "G1a",
  "G1c",
  "G-single",
  "G2-item",
  "G-single-realtime",
  "write skew",
  "unwritten value",
];

/** The anomalies that the seeds must reach, in addition to `everywhere`. */
const reached: Readonly<Record<string, readonly string[]>> = {
  lists: ["G0", "G1b", "lost update", "internal inconsistency", "incompatible order", "duplicate elements"],
  registers: ["G1b", "lost update", "internal inconsistency"],
  sets: ["internal inconsistency"],
};

describe.each(Object.entries(shapes))("random histories of %s", (name, shape) => {
  it("TO2 the verdict never contradicts the brute force, its edges are true, and its cycles are shortest", () => {
    const seen = new Set<string>();
    let undecided = 0;
    for (let seed = 0; seed < seeds; seed++) {
      const all = randomAttempts(shape, seed);
      if (!all.some(({ end }) => end === "ok")) continue;
      const verdict = checkTransactions(eventsOf(all));
      expect(objectionsTo(verdict, all), print(all)).toEqual([]);
      // Only read uncommitted may stay open: it allows reads of writes that were rolled back.
      expect(
        openLevels(verdict).filter((level) => level !== "read-uncommitted"),
        print(all),
      ).toEqual([]);
      if (openLevels(verdict).length > 0) undecided++;
      for (const level of isolationLevels) seen.add(`${level} ${verdict.levels[level].kind}`);
      for (const { names } of verdict.anomalies) for (const each of names) seen.add(each);
    }
    const answers = isolationLevels.flatMap((level) => [`${level} holds`, `${level} violated`]);
    const anomalies = name in reached ? [...everywhere, ...reached[name]!] : [];
    expect([...answers, ...anomalies].filter((each) => !seen.has(each))).toEqual([]);
    expect(undecided / seeds).toBeLessThan(0.06);
    covered({ seeds });
  });
});
