import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readCommand } from "./arguments.ts";
import { isEtcdNotes } from "./comparison/compare.ts";
import { findPostgres } from "./postgres/server.ts";
import { committed, readRecordings } from "./recording.ts";
import { isInOwnNetwork } from "./system/network.ts";

const read = (line: string) => readCommand(line.split(" "), "here");

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-recorder-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it("options choose the experiments, and paths start at the user's folder", () => {
  expect(read("etcd --out new --fault bridge,pause-leader --reads serializable --pre-vote off")).toEqual({
    name: "etcd",
    out: resolve("here/new"),
    experiments: ["bridge", "pause-leader"].map((fault) => ({
      fault,
      reads: "serializable",
      preVote: false,
      seed: 1,
    })),
  });
});

it.each([
  ["mysql", 'The command is "mysql": choose from etcd, postgres, compare.'],
  ["etcd", "--out is missing"],
  ["etcd --out x --fault __proto__", '--fault is "__proto__": choose from isolate-leader,'],
  ["etcd --out x --level serializable", "The options are --out, --bin, --seed, --fault,"],
  ["postgres --out x --transactions 1e99", "give a whole number from 1 to 200000."],
  ["compare --runs 0", '--runs is "0"'],
])("`%s` is refused", (line, message) => {
  expect(() => read(line)).toThrow(message);
});

it("a missing program is named, with a way to get it", () => {
  expect(() => findPostgres(emptyFolder())).toThrow(/^The program postgres is not in .* Install postgresql/);
});

it("a process that the recorder did not move into a new namespace may not change the network", () => {
  expect(isInOwnNetwork()).toBe(false);
});

it("a folder without recordings of etcd is refused, with the file at fault", () => {
  const folder = emptyFolder();
  expect(() => readRecordings(folder, isEtcdNotes)).toThrow("has no recordings");
  expect(() => readRecordings(committed("postgres"), isEtcdNotes)).toThrow(
    "not the notes of a recording of this",
  );
  mkdirSync(join(folder, "notes"));
  writeFileSync(join(folder, "notes", "alone.json"), "{}");
  expect(() => readRecordings(folder, isEtcdNotes)).toThrow(/histories.alone\.json" cannot be read/);
});
