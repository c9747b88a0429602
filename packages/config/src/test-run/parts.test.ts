import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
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

test("the deep run of the platform has every project that no other deep part runs", () => {
  const { targets } = JSON.parse(readFileSync(join(root, "project.json"), "utf8"));
  const projects = targets["test-platform-deep"].command.match(/(?<=--project )\S+/g);
  expect([...projects, "core", "repository"].sort()).toEqual(testProjects.map(({ name }) => name).sort());
});

test.each([
  ["packages/simulation/src/a.test.ts", "core"],
  ["packages/simulation/src/a.integration.test.ts", "integration"],
  ["apps/site/src/a.test.tsx", "platform"],
  ["apps/site/src/content.test.ts", "platform"],
  ["apps/site/src/a.content.test.ts", "content"],
  ["content/test/a.test.ts", "content"],
  ["packages/components/src/a.manual.test.tsx", "manual"],
  ["packages/authoring/test/manual/a.test.ts", "manual"],
  ["packages/config/src/a.test.ts", "repository"],
  ["packages/config/src/a.browser.test.ts", "browser"],
])("%s belongs only to the project %s", (path, project) => {
  const matches = (pattern) => posix.matchesGlob(path, pattern);
  const owners = testProjects.filter(
    ({ include, exclude }) => include.some(matches) && !exclude.some(matches),
  );
  expect(owners.map(({ name }) => name)).toEqual([project]);
});
