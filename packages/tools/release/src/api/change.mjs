// @ts-check
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";

const advice = `The public API differs from packages/tools/release/api-report.txt. Whatever a guide or a lesson shows must keep working.
If you meant the change, run \`npm run api\` and commit the report.`;

/**
 * How a report differs from the one in a file, and what to do about it. Null if they are equal.
 * @param {string} file
 * @param {string} report
 */
export function changeOf(file, report) {
  if (existsSync(file) && readFileSync(file, "utf8").replaceAll("\r\n", "\n") === report) return null;
  const options = ["--no-index", "--no-ext-diff", "--no-color", "--ignore-cr-at-eol", "--unified=2"];
  const { stdout, stderr, error } = spawnSync("git", ["diff", ...options, "--", file, "-"], {
    input: report,
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  const lines = stdout?.slice(stdout.indexOf("@@")); // without the names of the files
  return `${lines || stderr || `git cannot show the difference: ${error?.message}`}\n${advice}`;
}
