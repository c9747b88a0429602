import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testProjects } from "../../test-projects.mjs";
import { root } from "../root.ts";
import { full, quick } from "./parts.ts";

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

test("`npm run check` runs every quick target, and with them every test file", () => {
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const targetsOf = (parts) => new Set(parts.flatMap(({ targets }) => targets));
  const checked = targetsOf(quick.parts.filter(({ name }) => scripts.check.split(" ").includes(name)));
  expect(checked).toEqual(targetsOf(quick.parts));
  for (const { name } of testProjects) expect(checked).toContain(`test-${name}`);
});
