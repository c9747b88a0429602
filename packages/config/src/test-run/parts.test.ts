import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { corePackages } from "../../layers.mjs";
import { root } from "../root.ts";

test("a change of any package of the core runs its tests again", () => {
  const { targets } = JSON.parse(readFileSync(join(root, "project.json"), "utf8"));
  expect(targets["test-core"].inputs).toContain(
    `{workspaceRoot}/packages/{${corePackages.join()},config}/**/*`,
  );
});
