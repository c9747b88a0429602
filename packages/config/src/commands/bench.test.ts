import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const command = fileURLToPath(new URL("../../bin/bench.mjs", import.meta.url));

function bench(files, ...args) {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "model"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  return spawnSync(process.execPath, [command, ...args], { cwd, encoding: "utf8" });
}

test("a bundled benchmark gets its arguments, finds the files beside its sources, and sets the exit code", () => {
  const files = {
    "model/size.txt": "7",
    "model/size.ts": `import { readFileSync } from "node:fs";
      export const size: string = readFileSync(new URL("size.txt", import.meta.url), "utf8");`,
    "a.bench.ts": `import { size } from "./model/size.ts";
      console.log(size, process.argv.slice(2).join());
      process.exitCode = 3;`,
  };
  expect(bench(files, "a.bench.ts", "wide", "8")).toMatchObject({ status: 3, stdout: "7 wide,8\n" });
});

test("a missing benchmark is named", () => {
  expect(bench({}, "b.bench.ts")).toMatchObject({ status: 1, stderr: expect.stringContaining("b.bench.ts") });
  expect(bench({})).toMatchObject({ status: 2, stderr: expect.stringContaining("No benchmark was named.") });
});
