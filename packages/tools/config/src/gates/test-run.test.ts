import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../root.ts";

test("a run with an unhandled rejection fails, and prints what its tests covered", () => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(root, "node_modules/vitest/vitest.mjs"), "run"],
    { cwd: join(import.meta.dirname, "../fixtures/test-run"), encoding: "utf8" },
  );
  expect(stdout).toContain("Covered 1,234 seeds and 10 states.");
  expect(stderr).toContain("nobody waits for this");
  expect(status).toBe(1);
});
