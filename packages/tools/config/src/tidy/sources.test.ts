import { expect, test } from "vitest";
import {
  disabledProblems,
  evidenceProblems,
  machinePathProblems,
  skippedProblems,
  unawaitedProblems,
} from "./sources.ts";

const file = (path: string, ...lines: string[]) => [{ path, text: `${lines.join("\n")}\n` }];

test("reports a focused test, and a skipped test without a reason", () => {
  const lines = [
    `test.${"only"}("a", () => {});`,
    `describe.concurrent.${"skip"}("b", () => {});`,
    `test.${"todo"}("c");`,
    "// because WebKit has no such API",
    `test.${"skipIf"}(webkit)("d", () => {});`,
    'test("e", () => {});',
  ];
  expect(skippedProblems(file("packages/a/src/a.test.ts", ...lines))).toEqual([
    "packages/a/src/a.test.ts:1: a focused test; remove it, because other tests do not run",
    'packages/a/src/a.test.ts:2: a skipped test; run it, or add "// because ..."',
    'packages/a/src/a.test.ts:3: a skipped test; run it, or add "// because ..."',
  ]);
});

test.each(["eslint", "oxlint"])("reports %s-disable without a reason", (linter) => {
  const off = `// ${linter}-disable-next-line no-restricted-globals`;
  expect(disabledProblems(file("packages/a/src/a.ts", off, `${off} -- the prelude replaces it`))).toEqual([
    'packages/a/src/a.ts:1: a lint rule is disabled without a reason; add " -- why"',
  ]);
});

test("reports paths of one machine, but not URLs or relative paths", () => {
  const path = (...names: string[]) => `/${names.join("/")}/x`;
  const bad = [
    path("srv", "light.cone"),
    path("home", "ada"),
    path("Users", "ada"),
    path("tmp"),
    "C:" + "\\Users\\ada",
  ];
  const fine = [
    "https://a.org/home/ada/x",
    "../tmp/x",
    "file:///node_modules/@lightcone/x",
    "/srv/light-cone/x",
  ];
  const texts = [...bad, ...fine].map((text) => `const x = "${text}";`);
  expect(machinePathProblems(file("packages/a/src/a.ts", ...texts), "/srv/light.cone")).toEqual([
    `packages/a/src/a.ts:1: "${"/srv/light.cone"}/" is a path of one machine`,
    `packages/a/src/a.ts:2: "${path("home", "ada").slice(0, -1)}" is a path of one machine`,
    `packages/a/src/a.ts:3: "${path("Users", "ada").slice(0, -1)}" is a path of one machine`,
    `packages/a/src/a.ts:4: "${path("tmp").slice(0, -1)}" is a path of one machine`,
    `packages/a/src/a.ts:5: "${"C:" + "\\Users\\"}" is a path of one machine`,
  ]);
});

test("reports an import of evidence, even in an entry point", () => {
  const text = 'import { runs } from "../../evidence/raft/runs.ts";';
  expect(evidenceProblems(file("packages/protocols/src/raft/index.ts", text))).toHaveLength(1);
  expect(evidenceProblems(file("packages/protocols/src/raft/log.ts", text))).toEqual([
    "packages/protocols/src/raft/log.ts: imports evidence; move the code that it needs to src",
  ]);
});

test("reports a property that nothing waits for", () => {
  const lines = ["await fc.assert(a);", "fc.assert(b);", 'test("c", () =>', "  fc.assert(c));"];
  expect(unawaitedProblems(file("a.test.ts", ...lines))).toEqual([
    'a.test.ts:2: nothing waits for this property; write "await" before it',
  ]);
});
