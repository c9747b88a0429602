import { expect, test } from "vitest";
import { full, quick } from "./parts.ts";
import { summary } from "./summary.ts";

const gates = { name: "gates", seconds: 44.6, isCached: true, passed: 0, failed: [] };
const core = { name: "core", seconds: 75, isCached: false, passed: 4000, failed: [] };

test("the summary has the time of each part and the number of tests", () => {
  expect(summary(quick, [gates, core]).split("\n")).toEqual([
    "✓ gates            45 s  all checks passed, cached",
    "✓ core       1 min 15 s  4000 tests passed",
    "  all             2 min",
    "4000 passed, 0 failed",
  ]);
});

test("after a failure, it ends with the command that repeats it at the same depth", () => {
  const failing = [{ ...core, failed: ["npx vitest run a"] }];
  expect(summary(quick, failing)).toMatch(/^✗ core.*4000 passed, 1 failed\n.*\n {2}npx vitest run a$/s);
  expect(summary(full, failing)).toMatch(/\n {2}LIGHTCONE_DEEP=1 npx vitest run a$/);
  const afterBuild = [{ ...core, failed: ["npx nx run b && npx playwright test"] }];
  expect(summary(full, afterBuild)).toMatch(/ {2}npx nx run b && LIGHTCONE_DEEP=1 npx playwright test$/);
});

test("it lists ten of many failures, and counts all", () => {
  const failed = Array.from({ length: 25 }, (_, place) => `repeat ${place}`);
  expect(summary(quick, [{ ...core, failed }])).toMatch(/25 failed.*the first 10 of 25.*repeat 9$/s);
});
