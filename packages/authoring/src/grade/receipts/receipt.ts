import { resolve } from "node:path";
import { LibraryError } from "../../execute/run-in-thread.ts";
import { judgeAnswers } from "../judge-answers.ts";
import { addPrivateSeeds } from "../seeds/private-seeds.ts";
import { openSecret } from "../seeds/secret.ts";
import { openRun, subjectFinder } from "../subjects.ts";
import { verdictsOf } from "../verdicts.ts";
import { openCourseAt } from "../../course/load.ts";
import type { CommandContext } from "../../command/arguments.ts";
import { Refusal } from "../../command/refusal.ts";
import { readReceipt } from "./read-receipt.ts";

/**
 * Judges the answer in a receipt again, with the current cells and test of the lesson. The exit status is 0 if the answer passes
 * with the same verdict, 1 if the verdict differs, and 2 if the receipt is unreadable or the course does not have its exercise.
 */
export async function checkReceipt(
  file: string,
  { course, cwd, print, stallSeconds, locate }: CommandContext,
): Promise<number> {
  // The lines quote a student's file, whose control characters must not reach the terminal.
  const say = (text: string) => print(text.replace(/(?![\n\t])\p{Cc}/gu, "?"));
  const refuse = (reason: string) => {
    say(`✗ ${file}: ${reason}\n`);
    return 2;
  };
  const receipt = await readReceipt(resolve(cwd, file));
  if (typeof receipt === "string") return refuse(receipt);
  try {
    const reader = openCourseAt(course, { cwd });
    const subject = await subjectFinder(reader)(receipt);
    if (typeof subject === "string") return refuse(subject);
    const run = await openRun(reader, { stallSeconds, locate, cache: undefined });
    const { subjects, notices } = await addPrivateSeeds([subject], run, await openSecret(reader, cwd));
    const judged = (await judgeAnswers([{ subject: subjects[0]!, given: receipt }], run)).flatMap(verdictsOf);
    for (const { lesson, exercise, changes, verdict } of judged) {
      const { isSame, text, details } = verdict;
      const lines = [...details, ...changes.sentences].map((line) => `  ${line}\n`);
      const answer = `the answer to "${exercise}" of "${lesson}"`;
      say(`${isSame ? "✓" : "✗"} ${file}: ${answer} ${text}\n${lines.join("")}`);
    }
    for (const notice of notices) say(`${notice}\n`);
    return judged.every(({ verdict }) => verdict.isSame) ? 0 : 1;
  } catch (error) {
    if (error instanceof LibraryError)
      return refuse(`the library of the cells cannot be loaded: ${error.message}`);
    if (error instanceof Refusal) return refuse(error.message);
    throw error;
  }
}
