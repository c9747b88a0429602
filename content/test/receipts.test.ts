import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const receipt = "packages/authoring/test/fixtures/released/receipts/receipt-system-models-vote-once.json";

test("a receipt from the first release passes in the current lessons", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "receipt-")); // for the secret of the private seeds
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const command = [join(root, "apps/cli/bin/lightcone.mjs"), "receipt", join(root, receipt)];
  const { stdout } = await promisify(execFile)("node", command, { cwd }); // rejects unless the exit status is 0
  // The exercise may be in another lesson today.
  expect(stdout).toMatch(/the answer to "vote-once" of "[\w-]+" passes, with the same verdict\./);
});
