/** Runs the statements that a real PostgreSQL was given, and compares every result, wait and abort. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { type LevelName, runSchedule } from "../../src/isolation/index.ts";

const folder = new URL("../../../tools/recorder/recorded/postgres/notes/", import.meta.url);

type Notes = { readonly level: string; readonly transcript?: readonly string[] };
const scripts = readdirSync(folder)
  .map((file) => [file, JSON.parse(readFileSync(new URL(file, folder), "utf8")) as Notes] as const)
  .filter(([, { transcript }]) => transcript !== undefined);

/** What PostgreSQL's names mean. */
const meanings: Readonly<Record<string, LevelName>> = {
  "read-uncommitted": "read committed",
  "read-committed": "read committed",
  "repeatable-read": "snapshot isolation",
  serializable: "serializable",
};

/** A statement of SQL as a step of a schedule. */
const stepOf = (sql: string): string =>
  sql
    .replace(/^SELECT .* key = '(\w+)'$/, "read $1")
    .replace(/^INSERT INTO registers VALUES \('(\w+)', (\d+)\).*/, "write $1 = $2")
    .replace(/^INSERT INTO lists VALUES \('(\w+)', ARRAY\[(\d+)\]\).*/, "append $2 to $1")
    .replace("ROLLBACK", "abort")
    .replace("COMMIT", "commit");

/** A result of either database, reduced to "ok", "waits", "aborted" or the value that was read. */
const plain = (step: string, result: string): string => {
  if (result.startsWith("waits")) return "waits";
  if (/^(error 40001|aborted:)/.test(result)) return "aborted";
  return step.startsWith("read") ? result.replace(/^\w+ = | /g, "") : "ok";
};

it("has scripts for every level", () => {
  expect(new Set(scripts.map(([, { level }]) => level))).toEqual(new Set(Object.keys(meanings)));
});

it.each(scripts)("agrees with %s", (_, { level, transcript }) => {
  const real = transcript!
    .map((line) => /^(\w+): (.*) -- (.*)$/.exec(line)!)
    .filter(([, , sql]) => !sql!.startsWith("BEGIN"))
    .map(([, who, sql, result]) => [who!, stepOf(sql!), plain(stepOf(sql!), result!)] as const);
  // A transcript repeats a statement that has waited, and does not end a transaction after an error.
  const waiting = new Set<string>();
  const lines = real.flatMap(([who, step, result]) => {
    const own = waiting.delete(who) ? [] : [`${who}: ${step}`];
    if (result === "waits") waiting.add(who);
    return result === "aborted" && step !== "commit" ? [...own, `${who}: abort`] : own;
  });
  const { rows } = runSchedule(lines.join("\n"), { level: meanings[level]! }).steps;
  const ours = rows.slice(0, -1).filter(([, , result]) => !result.startsWith("skipped"));
  expect(ours.map(([who, step, result]) => [who, step, plain(step, result)])).toEqual(real);
});
