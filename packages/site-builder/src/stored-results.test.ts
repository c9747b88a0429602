import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { hashOfFolder, storedResults } from "./stored-results.mjs";

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), "stored-"))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Each call is like a new process. It returns `fresh` unless it finds a stored result. */
const ask = (version: string, name: string, text: string, fresh: string) =>
  storedResults(folder, version)(name, text, () => fresh);

test("a result is reused only for the same name, text and version", () => {
  expect(ask("1", "raft", "text", "first")).toBe("first");
  expect(ask("1", "paxos", "text", "other name")).toBe("other name");
  expect(ask("1", "raft", "text", "again")).toBe("first");
  expect(ask("1", "raft", "edited", "new text")).toBe("new text");
  expect(ask("2", "raft", "edited", "new version")).toBe("new version");
  expect(readdirSync(folder)).toHaveLength(2);
});

test("a damaged file is replaced", () => {
  ask("1", "raft", "text", "first");
  writeFileSync(join(folder, readdirSync(folder)[0]!), "damaged");
  expect(ask("1", "raft", "text", "second")).toBe("second");
  expect(ask("1", "raft", "text", "third")).toBe("second");
});

test("the hash of a folder changes with the content of a file", () => {
  writeFileSync(join(folder, "a.ts"), "one");
  const before = hashOfFolder(folder);
  writeFileSync(join(folder, "a.ts"), "two");
  expect(hashOfFolder(folder)).not.toBe(before);
});
