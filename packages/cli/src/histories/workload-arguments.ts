/** Reads the options that say how a workload of Maelstrom is judged. */
import type { ExamineOptions } from "@lightcone/checkers/examine";
import { levelNames, strongLevels, workloadNames } from "../help.ts";

export const workloadOptions = {
  workload: { type: "string", short: "w" },
  "consistency-models": { type: "string" },
  availability: { type: "string" },
} as const;

type Judging = Pick<ExamineOptions, "workload" | "consistencyModels" | "availability">;

/** @throws {Error} with a message for the user, if a value is wrong. */
export function workloadArguments(values: {
  readonly [Option in keyof typeof workloadOptions]?: unknown;
}): Judging {
  const { workload, "consistency-models": models, availability } = values;
  return {
    ...(workload !== undefined && { workload: named(workload, "workload", workloadNames) }),
    ...(models !== undefined && { consistencyModels: String(models).split(",").map(levelOf) }),
    ...(availability !== undefined && { availability: shareOf(String(availability)) }),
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
