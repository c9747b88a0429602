import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../root.ts";
import { full } from "./parts.ts";

test("the workflow of the full test gets the name of every part", () => {
  const workflow = readFileSync(join(root, ".github/workflows/full-test.yml"), "utf8");
  const [, script] = /run: node (\S+) >> "\$GITHUB_OUTPUT"/.exec(workflow)!;
  const printed = execFileSync(process.execPath, ["--import", "tsx/esm", script], {
    cwd: root,
    encoding: "utf8",
  });
  const [output, names] = printed.split("=");
  expect(JSON.parse(names)).toEqual(full.parts.map(({ name }) => name));
  expect(workflow).toContain(`fromJSON(needs.parts.outputs.${output})`);
});
