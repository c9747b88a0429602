/** Runs parts with the real Nx, in a small workspace. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { root } from "../root.ts";
import { runPart } from "./run-part.ts";

const workspace = mkdtempSync(join(tmpdir(), "parts-"));
const report = JSON.stringify({ numPassedTests: 3, testResults: [] });
const targets = {
  passes: {
    command: "node passes.cjs",
    cache: true,
    inputs: [],
    outputs: ["{workspaceRoot}/test-results/passes.json"],
  },
  crashes: { command: "node crashes.cjs" },
  lessons: { command: "node lessons.cjs" },
};

beforeAll(() => {
  for (const name of Object.keys(process.env)) if (name.startsWith("NX_")) vi.stubEnv(name, undefined);
  vi.stubEnv("NX_ISOLATE_PLUGINS", "false");
  const files = {
    "nx.json": JSON.stringify({ useDaemonProcess: false, analytics: false, cacheDirectory: ".nx/cache" }),
    "package.json": JSON.stringify({ name: "small", nx: { targets } }),
    ".gitignore": "node_modules\n.nx\ntest-results",
    "passes.cjs": `require("fs").writeFileSync("test-results/passes.json", '${report}'); console.log("chatter");`,
    "crashes.cjs": 'console.log("out of cheese"); process.exit(1);',
    "lessons.cjs": 'console.log("✓ cap  3 cells\\n✗ raft  1 problem"); process.exit(1);',
    "test-results/crashes.json": report, // from an earlier run
  };
  mkdirSync(join(workspace, "test-results"));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(workspace, path), text);
  symlinkSync(join(root, "node_modules"), join(workspace, "node_modules"), "junction");
});
afterAll(() => rmSync(workspace, { recursive: true }));

async function run(...targets: string[]) {
  const lines: string[] = [];
  const result = await runPart(workspace, { name: "part", projects: ["small"], targets }, (line) =>
    lines.push(line),
  );
  return { ...result, printed: lines.join("\n") };
}

test("a part counts the passed tests, shows the output of failures, and has a command for each", async () => {
  const { passed, failed, printed } = await run("passes", "crashes", "lessons");
  expect(passed).toBe(3);
  expect(failed.toSorted()).toEqual(["npx --no lightcone check --lesson raft", "npx nx run small:crashes"]);
  expect(printed).toContain("out of cheese");
  expect(printed).not.toMatch(/chatter|Running target/);
});

test("cached tests still count", { tags: "deep" }, async () => {
  await run("passes");
  expect(await run("passes")).toMatchObject({ passed: 3, failed: [], isCached: true });
});

test("a part fails if one of its targets ran nothing", { tags: "deep" }, async () => {
  const { failed, printed } = await run("passes", "missing");
  expect(failed).toEqual(["npx nx run-many -p small -t passes missing"]);
  expect(printed).toContain('No task "missing" has run');
});
