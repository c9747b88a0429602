import { expect, test } from "vitest";
import { kebabProblems, topLevelProblems, vagueProblems } from "./layout.ts";

const tree = (...paths: string[]) => paths.map((path) => ({ path, text: "" }));

const agreed = tree(
  ...["package.json", "package-lock.json", "nx.json", "tsconfig.base.json", "README.md", "CONTRIBUTING.md"],
  ...["LICENSE", "apps/site/a.ts", "packages/a/a.ts", "content/a.ts", "docs/a.md"],
  ...[".github/workflows/ci.yml", ".npmrc"],
);

test("reports other files and folders at the top level", () => {
  expect(topLevelProblems(agreed)).toEqual([]);
  expect(topLevelProblems([...agreed, ...tree("tools/a.sh", "jest.config.mjs", ".eslintrc.json")])).toEqual([
    "tools: not allowed at the top level; move it to apps, packages, content or docs",
    "jest.config.mjs: not allowed at the top level; move it to apps, packages, content or docs",
    ".eslintrc.json: not allowed at the top level; move it to apps, packages, content or docs",
  ]);
});

test("accepts a security policy", () => {
  expect(topLevelProblems([...agreed, ...tree("SECURITY.md")])).toEqual([]);
});

test("reports a file that is missing from the top level", () => {
  expect(topLevelProblems(agreed.filter(({ path }) => path !== "LICENSE"))).toEqual([
    "LICENSE: missing from the top level",
  ]);
});

test("reports a name in another case once, for its folder or file", () => {
  const bad = tree("packages/raftLog/src/a.ts", "packages/raftLog/src/b.ts", "packages/a/src/Time_line.tsx");
  expect(kebabProblems(bad)).toEqual([
    "packages/raftLog: the name is not in kebab-case",
    "packages/a/src/Time_line.tsx: the name is not in kebab-case",
  ]);
});

test("accepts names that tools require", () => {
  const fine = ["packages/a/README.md", "apps/site/app/[...slug]/page.tsx", "apps/site/public/_headers"];
  expect(
    kebabProblems(tree(...fine, "packages/a/src/two-generals.test.ts", ".github/ISSUE_TEMPLATE/a.md")),
  ).toEqual([]);
});

test("reports a vague name", () => {
  const bad = tree(
    "packages/a/src/utils/x.ts",
    "packages/a/src/cell-manager.ts",
    "packages/a/src/service.ts",
  );
  expect(vagueProblems(bad)).toEqual([
    "packages/a/src/utils: a vague name; name its topic",
    "packages/a/src/cell-manager.ts: a vague name; name its topic",
    "packages/a/src/service.ts: a vague name; name its topic",
  ]);
  expect(vagueProblems(tree("apps/site/src/service-worker.ts", "packages/a/src/common-knowledge"))).toEqual([
    "packages/a/src/common-knowledge: a vague name; name its topic",
  ]);
});
