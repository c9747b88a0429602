/** Runs the parts that the arguments name, or the default ones. With `--full`, they are those of `npm run test:full`. */
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { requireGit } from "../../bin/git.mjs";
import { root } from "../root.ts";
import { full, quick, type Part, type Suite } from "./parts.ts";

const args = process.argv.slice(2);
const suite = args.includes("--full") ? full : quick;
const named = args.filter((arg) => arg !== "--full" && arg !== "--bail");
const names = named.length > 0 ? named : suite.defaults;
const unknown = names.find((name) => !suite.parts.some((part) => part.name === name));

if (unknown === "--help" || unknown === "-h") console.log(usage(suite));
else if (unknown !== undefined) {
  console.error(`There is no part "${unknown}". ${usage(suite)}`);
  process.exitCode = 2;
} else runParts(suite.parts.filter(({ name }) => names.includes(name)));

function runParts(parts: readonly Part[]): void {
  if (suite.isDeep) process.env["LIGHTCONE_DEEP"] = "1";
  else delete process.env["LIGHTCONE_DEEP"];

  const withGit = parts.find(({ needsGit }) => needsGit);
  if (withGit) requireGit(`The check "${withGit.name}"`);
  const needsBrowser = parts.some((part) => part.needsBrowser);
  if (needsBrowser && !runNode([join(root, "packages/config/bin/browser.mjs")])) process.exit(1);

  const summary: string[] = [];
  for (const [index, part] of parts.entries()) {
    console.log(`\n[${index + 1}/${parts.length}] ${part.name}: ${part.covers}`);
    const startMs = performance.now();
    const hasPassed = runTargets(part);
    const result = `${part.name} (${Math.round((performance.now() - startMs) / 1000)} s)`;
    summary.push(hasPassed ? `✓ ${result}` : `✗ ${result}. To repeat it: ${suite.command} -- ${part.name}`);
    if (hasPassed) continue;
    process.exitCode = 1;
    if (args.includes("--bail")) break;
  }
  console.log(summary.join("\n"));
}

function runTargets({ projects, targets, isSerial }: Part): boolean {
  const nx = createRequire(import.meta.url).resolve("nx/bin/nx.js");
  const options = ["--output-style=stream-without-prefixes", ...(isSerial ? ["--parallel=1"] : [])];
  return runNode([nx, "run-many", ...(projects ? ["-p", ...projects] : []), "-t", ...targets, ...options]);
}

function runNode(nodeArgs: readonly string[]): boolean {
  const { status, signal } = spawnSync(process.execPath, nodeArgs, { cwd: root, stdio: "inherit" });
  // In a terminal, Nx may read Ctrl+C as a key, so that this process gets no signal.
  if (signal === "SIGINT" || status === 130) process.exit(130);
  return status === 0;
}

function usage({ command, parts, defaults }: Suite): string {
  return [
    `\`${command}\` runs the parts with a star, and \`${command} -- PART...\` those that you name:`,
    ...parts.map(({ name, covers }) => `${defaults.includes(name) ? "*" : " "} ${name.padEnd(13)}${covers}`),
    "With `--bail`, the first part that fails ends the run.",
    "`npm run check` covers every part that `npm test -- --help` lists.",
    "To run the tests of one package or file, write `npx vitest run PATH`.",
    "To check one lesson, write `npx --no lightcone check --lesson SLUG`.",
  ].join("\n");
}
