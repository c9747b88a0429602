import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../root.ts";
import { readReport } from "./reports.ts";

const ofVitest = (...testResults) =>
  readReport(JSON.stringify({ numPassedTests: 7, testResults }), root, ".");
const name = join(root, "packages/a/b.test.ts");

test("a failed test of Vitest is named by its file and its whole title", () => {
  const assertionResults = [
    { status: "passed", fullName: "a sum" },
    { status: "failed", fullName: "a sum of 1 + 2" },
  ];
  expect(ofVitest({ name, status: "failed", assertionResults })).toEqual({
    passed: 7,
    failed: ['npx vitest run packages/a/b.test.ts -t "^a sum of 1 \\+ 2$"'],
  });
});

test("a file that fails outside of its tests is repeated as a whole", () => {
  expect(ofVitest({ name, status: "failed", assertionResults: [] }).failed).toEqual([
    "npx vitest run packages/a/b.test.ts",
  ]);
});

test("a failed test of Playwright is named by its project, its line and its title; a skipped one does not count", () => {
  const spec = (title, status) => ({
    title,
    file: "a.spec.ts",
    line: 4,
    tests: [{ projectName: "site", status }],
  });
  const inner = { specs: [spec("runs (twice)", "unexpected"), spec("stops", "skipped")] };
  const suites = [{ specs: [spec("opens", "expected")], suites: [inner] }];
  expect(readReport(JSON.stringify({ suites }), root, "apps/e2e")).toEqual({
    passed: 1,
    failed: [
      'npx nx run @lightcone/site-e2e:sites && npx playwright test -c apps/e2e --project=site a.spec.ts:4 -g " runs \\(twice\\)( @|$)"',
    ],
  });
});

test(
  "in a shell, the command repeats only the failed test, whatever its title",
  { tags: ["deep", "posix"] },
  () => {
    const cwd = join(root, "packages/config");
    const run = (command: string) => {
      const line = `${command} --dir src/fixtures/titles --reporter json`;
      const { stdout } = spawnSync("sh", ["-c", line], {
        cwd,
        encoding: "utf8",
        env: { PATH: process.env.PATH },
      });
      return readReport(stdout, cwd, ".");
    };
    const first = run("npx vitest run");
    expect(first).toEqual({ passed: 2, failed: [expect.stringContaining("fails.test.ts -t")] });
    expect(run(first.failed[0])).toEqual({ passed: 0, failed: first.failed });
  },
);
