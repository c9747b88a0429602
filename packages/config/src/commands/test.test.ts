/** Tests which changes make a test file run again. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { hashFile, inputsOf } from "../../bin/test-inputs.mjs";
import { rememberPassed, readPassed } from "../../bin/passed-tests.mjs";

/** A workspace: its files by path, each with its imports and the places that it names with `@reads`. */
const workspace = {
  "packages/protocols/src/raft/raft.test.ts": { inside: ["packages/protocols/src/raft/raft.ts"] },
  "packages/protocols/src/raft/raft.ts": { inside: ["packages/simulation/src/index.ts"] },
  "packages/protocols/src/raft/README.md": {},
  "packages/protocols/src/raft/__snapshots__/raft.txt": {},
  "packages/protocols/src/paxos/paxos.ts": {},
  "packages/protocols/src/paxos/paxos.test.ts": { outside: ["node:fs"] },
  "packages/simulation/src/index.ts": {},
  "packages/simulation/src/unused.ts": {},
  "packages/simulation/README.md": {},
  "packages/diagrams/src/index.ts": {},
  "packages/config/src/readme.ts": { reads: ["."], outside: ["node:fs"] },
  "packages/config/src/tidy.test.ts": { reads: ["*"], outside: ["node:child_process"] },
  "packages/config/src/graph.test.ts": {
    reads: ["*README.md", "packages/diagrams"],
    outside: ["node:fs"],
  },
  "packages/simulation/src/readme.test.ts": { inside: ["packages/config/src/readme.ts"] },
  "content/claims.ts": {},
  "content/claims.test.ts": { outside: ["node:fs"] },
  "content/receipts.test.ts": { reads: ["content/lessons/*.mdx"], outside: ["node:fs"] },
  "content/lessons/raft/lesson.mdx": {},
  "README.md": {},
};
const files = Object.keys(workspace);
const importsOf = (path) => ({ inside: [], outside: [], reads: null, ...workspace[path] });

const inputs = (file) =>
  [...inputsOf(file, files, importsOf)].sort().map((path) => path.replace("packages/", ""));

describe("a test file runs again after a change to", () => {
  test("a file that it imports, or a file in its folder that is not code", () => {
    expect(inputs("packages/protocols/src/raft/raft.test.ts")).toEqual([
      "protocols/src/raft/README.md",
      "protocols/src/raft/__snapshots__/raft.txt",
      "protocols/src/raft/raft.test.ts",
      "protocols/src/raft/raft.ts",
      "simulation/src/index.ts",
    ]);
  });

  test("any file that its project may import, if the test can read files", () => {
    const read = inputs("packages/protocols/src/paxos/paxos.test.ts");
    expect(read).toContain("protocols/src/paxos/paxos.ts");
    expect(read).toContain("simulation/src/unused.ts");
    expect(read).not.toContain("diagrams/src/index.ts");
    expect(read).not.toContain("simulation/README.md");
    expect(read).not.toContain("README.md");
  });

  test("a lesson or another protocol, but only if the test names or imports it", () => {
    expect(inputs("packages/protocols/src/paxos/paxos.test.ts")).not.toContain("protocols/src/raft/raft.ts");
    expect(inputs("content/claims.test.ts")).toContain("content/claims.ts");
    expect(inputs("content/claims.test.ts")).not.toContain("content/lessons/raft/lesson.mdx");
    expect(inputs("content/receipts.test.ts")).toContain("content/lessons/raft/lesson.mdx");
  });

  test("a place that a module names with @reads: the test's folder, some places, or everything", () => {
    expect(inputs("packages/simulation/src/readme.test.ts")).toEqual([
      "config/src/readme.ts",
      "simulation/src/index.ts",
      "simulation/src/readme.test.ts",
      "simulation/src/unused.ts",
    ]);
    expect(inputs("packages/config/src/graph.test.ts")).toEqual([
      "README.md",
      "config/src/graph.test.ts",
      "diagrams/src/index.ts",
      "protocols/src/raft/README.md",
      "simulation/README.md",
    ]);
    expect(inputs("packages/config/src/tidy.test.ts")).toHaveLength(files.length);
  });
});

test("stores what a passed file covered, and removes a file that fails", () => {
  const root = mkdtempSync(join(tmpdir(), "lightcone-passed-"));
  const memory = join(root, "memory/tests.json");
  const name = "packages/config/src/imagined.test.ts";
  const { onTestModuleEnd } = rememberPassed(root, new Map([[name, "key"]]), memory);
  const meta = () => ({ covered: { seeds: 5, states: 2 } });
  const end = (isOk) =>
    onTestModuleEnd({
      moduleId: `${root}/${name}`,
      ok: () => isOk,
      diagnostic: () => ({ duration: 12.3 }),
      children: { allTests: () => [{ meta }, { meta: () => ({}) }] },
    });
  end(true);
  expect(readPassed(memory)[name]).toEqual({ key: "key", ms: 12, tests: 2, seeds: 5, states: 2 });
  end(false);
  expect(readPassed(memory)).toEqual({});
  rmSync(root, { recursive: true });
});

test("a test that reads the code of a page depends on its examples and their outputs, but not on its prose", () => {
  const reads = () => ({ inside: [], outside: [], reads: ["README.md#code"] });
  expect([...inputsOf("content/claims.test.ts", files, reads)]).toEqual([
    "content/claims.test.ts",
    "README.md#code",
  ]);
  const folder = mkdtempSync(join(tmpdir(), "lightcone-page-"));
  const page = "Before.\n\n```ts\none()\n```\n\nIt prints:\n\n```text\ntwo\n```\n\nAfter.\n";
  const hashOf = (text) => {
    writeFileSync(join(folder, "page.md"), text);
    return hashFile(join(folder, "page.md#code"));
  };
  const matters = (word) => hashOf(page.replace(word, "other")) !== hashOf(page);
  expect(["Before", "one", "prints", "two", "After"].filter(matters)).toEqual(["one", "prints", "two"]);
  rmSync(folder, { recursive: true });
});
