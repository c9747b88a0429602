import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { corePackages } from "../../layers.mjs";
import { root } from "../root.ts";

test("a change of any package of the core runs its tests again", () => {
  const { nx } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  expect(nx.targets["test-core"].inputs).toContain(
    `{workspaceRoot}/packages/{${corePackages.join()},config}/**/*`,
  );
});
