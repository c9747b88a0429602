import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const setup = new URL("unit.setup.ts", import.meta.url).href;

test.each([
  'import { spawn } from "node:child_process"; spawn(process.execPath, ["--version"]);',
  'import { execFileSync } from "node:child_process"; execFileSync(process.execPath, ["--version"]);',
  'import { Worker } from "node:worker_threads"; new Worker("", { eval: true });',
])("a unit test is told to change its name if it runs %s", (code) => {
  const args = ["--import", setup, "--input-type=module", "--eval", code];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toContain("Rename this file to NAME.integration.test.ts");
  expect(status).toBe(1);
});
