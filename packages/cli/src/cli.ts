import { readCommand, refusal } from "./arguments.mjs";
import { findCourse } from "../../authoring/src/course-files.mjs";
import type { ResultCache } from "../../authoring/src/cache/result-cache.ts";
import { inPlace, type Locate } from "../../authoring/src/locate.ts";

export type Surroundings = {
  /** The current folder. The command looks for the course here and in the folders above. */
  readonly cwd: string;
  /** The folder of the course, if it is known already. */
  readonly course?: string;
  readonly print: (text: string) => void;
  /** Seconds without a simulated event after which a cell is stopped. */
  readonly stallSeconds: number;
  readonly locate: Locate;
  /** The results of earlier calls; null to compute everything. */
  readonly cache: ResultCache | null;
  /** @deprecated Write `cache: null`. */
  readonly memory?: null;
};

const terminal: Surroundings = {
  cwd: process.cwd(),
  print: (text) => void process.stdout.write(text),
  stallSeconds: 30,
  locate: inPlace,
  cache: null,
};

/**
 * Runs the `course` command and returns its exit status: 0, or 1 if the course has problems, or 2 if the arguments are wrong.
 * Each command imports only the modules that it needs, because loading all of them takes seconds.
 */
export async function main(
  args: readonly string[],
  surroundings: Partial<Surroundings> = {},
): Promise<number> {
  const { cwd, print, stallSeconds, locate, cache } = { ...terminal, ...surroundings };
  const command = readCommand(args);
  if ("text" in command) {
    print(command.text);
    return command.status;
  }
  if (command.name === "check-history") {
    const { checkHistory } = await import("./histories/check-history.ts");
    return checkHistory(command, cwd, print);
  }
  if (command.name === "sweep" || command.name === "merge") {
    const { sweepOrMerge } = await import("./sweep/sweep-or-merge.ts");
    return sweepOrMerge(command, cwd, print);
  }
  const course = surroundings.course ?? findCourse(cwd);
  if (course === null) {
    print(refusal("There is no course.json in this folder or in the folders above it.").text);
    return 2;
  }
  if (command.name === "matrix") {
    const { tellMatrix } = await import("../../authoring/src/matrix/matrix-command.ts");
    return tellMatrix(command, course, print);
  }
  if (command.name === "reproduce") {
    const { reproduce } = await import("../../authoring/src/reproduce/reproduce.ts");
    return reproduce(command, { course, print, locate });
  }
  if (command.name === "receipt") {
    const { checkReceipt } = await import("../../authoring/src/exercises/receipt.ts");
    return checkReceipt(command.path, { course, cwd, print, stallSeconds, locate });
  }
  if (command.name === "grade") {
    const { grade } = await import("../../authoring/src/grade/grade.ts");
    return grade(command, { course, cwd, print, stallSeconds, locate, cache: cache ?? undefined });
  }
  const { checkOrRecord } = await import("../../authoring/src/check-or-record.ts");
  return checkOrRecord(command, { course, cwd, print, stallSeconds, locate, cache: cache ?? undefined });
}
