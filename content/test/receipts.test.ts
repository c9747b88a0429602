import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const receipt = "packages/authoring/test/fixtures/released/receipts/receipt-system-models-vote-once.json";

test("a receipt from the first release passes in the current lessons", async () => {
  const command = ["packages/cli/bin/lightcone.mjs", "receipt", receipt];
  const { stdout } = await promisify(execFile)("node", command, { cwd: root }); // rejects unless the exit status is 0
  // The exercise may be in another lesson today.
  expect(stdout).toMatch(/the answer to "vote-once" of "[\w-]+" passes, with the same verdict\./);
});
