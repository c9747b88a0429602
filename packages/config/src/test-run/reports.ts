/** Reads the JSON reports of Vitest and Playwright, and writes the command that repeats a failed test. */
import { relative } from "node:path";
import type { JsonTestResults } from "vitest/node";

export type Report = {
  readonly passed: number;
  /** One command for each failed test, to be run from the root of the workspace. */
  readonly failed: readonly string[];
};

/** The fields of Playwright's report that are needed here. */
type PlaywrightResults = { readonly suites: readonly PlaywrightSuite[] };
type PlaywrightSuite = {
  readonly suites?: readonly PlaywrightSuite[];
  readonly specs: readonly {
    readonly title: string;
    readonly file: string;
    readonly line: number;
    readonly tests: readonly { readonly projectName: string; readonly status: string }[];
  }[];
};

/** `folder` is the project of the report, relative to the workspace. */
export function readReport(text: string, workspace: string, folder: string): Report {
  const results = JSON.parse(text) as JsonTestResults | PlaywrightResults;
  return "suites" in results ? ofPlaywright(results, folder) : ofVitest(results, workspace);
}

function ofVitest({ numPassedTests, testResults }: JsonTestResults, workspace: string): Report {
  const failed = testResults
    .filter(({ status }) => status === "failed")
    .flatMap(({ name, assertionResults }) => {
      const command = `npx vitest run ${relative(workspace, name).replaceAll("\\", "/")}`;
      const tests = assertionResults.filter(({ status }) => status === "failed");
      if (tests.length === 0) return command; // the file or one of its hooks failed
      return tests.map(({ fullName }) => `${command} -t "^${patternOf(fullName)}$"`);
    });
  return { passed: numPassedTests, failed };
}

function ofPlaywright({ suites }: PlaywrightResults, folder: string): Report {
  const tests = suites
    .flatMap(specsIn)
    .flatMap(({ tests, ...spec }) => tests.map((test) => ({ ...spec, ...test })));
  const failed = tests
    .filter(({ status }) => status === "unexpected")
    .map(({ projectName, file, line, title }) => {
      // Without a new build, the test would not see a correction.
      const build = projectName.startsWith("lessons") ? "site:build" : "site-e2e:sites";
      const test = `--project=${projectName} ${file}:${line} -g " ${patternOf(title)}( @|$)"`;
      return `npx nx run @lightcone/${build} && npx playwright test -c ${folder} ${test}`;
    });
  return { passed: tests.filter(({ status }) => status === "expected").length, failed };
}

const specsIn = ({ specs, suites = [] }: PlaywrightSuite): PlaywrightSuite["specs"] => [
  ...specs,
  ...suites.flatMap(specsIn),
];

/** A regular expression for exactly this text. Between double quotes, no shell changes it. */
const patternOf = (text: string): string =>
  text.replace(/([\\"`$!%\p{Cc}“”„])|[.*+?^{}()|[\]]/gu, (character, isForShell) =>
    isForShell ? `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}` : `\\${character}`,
  );
