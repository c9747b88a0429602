import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { releases } from "@lightcone/config/releases";
import { afterAll, beforeEach, expect, test } from "vitest";
import { writeLists } from "./write-lists.ts";

const folder = mkdtempSync(join(tmpdir(), "released-lists-"));
afterAll(() => rmSync(folder, { recursive: true }));

const files = ["released-anchors.json", "released-names.json"].map((name) => join(folder, name));
const read = () => files.map((file) => readFileSync(file, "utf8"));
const write = (commits) => writeLists(folder, commits, () => {});

/** No clone has this commit, just as a shallow one has no release. */
const unknown = "0000000";
const list = JSON.stringify({ releases: [unknown] });
beforeEach(() => files.forEach((file) => writeFileSync(file, list)));

test("lists that cover every release need no history", async () => {
  expect(await write([unknown])).toBeNull();
  expect(read()).toEqual([list, list]);
});

test("if Git lacks a release, outdated lists stay as they are, and the message says what to do", async () => {
  expect(await write([releases[0].commit, unknown])).toContain("git fetch --unshallow");
  expect(read()).toEqual([list, list]);
});

test("a list with a merge conflict is written again", { tags: "deep" }, async () => {
  writeFileSync(files[0], "<<<<<<< HEAD");
  expect(await write([releases[0].commit])).toBeNull();
  const [anchors, names] = read().map((text) => JSON.parse(text));
  expect(anchors.lessons.method.cells).toContain("night-train");
  expect(names.lessons.method).toContain("thousand-mornings: <- nightTrain trio");
});
