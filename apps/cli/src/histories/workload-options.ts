/** The options that say how a workload of Maelstrom is judged. `test` and `check-history` share them. */
import type { ExamineOptions, Level, WorkloadName } from "@lightcone/histories/examine";
import { text, type Values } from "../parse-options.ts";

/** The isolation levels of the history checker. They are repeated here so that the help need not load it. */
export const levelNames: readonly Level[] = [
  "read-uncommitted",
  "read-committed",
  "repeatable-read",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
];

export const strongLevels = [
  "strong-session-read-uncommitted",
  "strong-session-read-committed",
  "strong-session-snapshot-isolation",
  "strong-session-serializable",
  "strong-snapshot-isolation",
];

export const workloadNames: readonly WorkloadName[] = [
  "echo",
  "unique-ids",
  "broadcast",
  "g-set",
  "g-counter",
  "pn-counter",
  "lin-kv",
  "txn-list-append",
  "txn-rw-register",
  "kafka",
];

export const workloadOptions = {
  workload: { ...text("NAME", workloadNames.join(", ")), short: "w" },
  "consistency-models": text(
    "LEVELS",
    "the levels that the transactions of a workload must satisfy, with commas (default strict-serializable)",
  ),
  availability: text(
    "SHARE",
    "the share of a workload's requests that must succeed: total, or a number from 0 to 1",
  ),
};

type Judging = Pick<ExamineOptions, "workload" | "consistencyModels" | "availability">;

/** @throws {Error} with a message for the user, if a value is wrong. */
export function workloadArguments(values: Values<typeof workloadOptions>): Judging {
  const { workload, "consistency-models": models, availability } = values;
  return {
    ...(workload !== undefined && { workload: named(workload, "workload", workloadNames) }),
    ...(models !== undefined && { consistencyModels: models.split(",").map(levelOf) }),
    ...(availability !== undefined && { availability: shareOf(availability) }),
  } as Judging;
}

/** Refuses a value that is given, but is none of the names. */
export function named(given: unknown, kind: string, names: readonly string[]) {
  if (given === undefined || names.includes(String(given))) return given;
  throw new Error(`There is no ${kind} "${String(given)}". The ${kind}s are ${names.join(", ")}.`);
}

function levelOf(written: string) {
  const name = written.trim();
  if (name === "strong-serializable") return "strict-serializable"; // Elle has both names
  return named(name, "consistency model", [...levelNames, ...strongLevels]);
}

function shareOf(given: string): number {
  if (given === "total") return 1;
  if (/^\d*\.?\d+$/.test(given) && Number(given) <= 1) return Number(given);
  throw new Error(`--availability must be "total" or a number from 0 to 1, but it is "${given}".`);
}
