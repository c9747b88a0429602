/** How the pages of labs and assignments judge a stage. They load this file when they need it. */
import {
  judgeWithExcuses,
  labAnswer,
  testId,
  type LabTests,
  type SeedChoice,
} from "@lightcone/notebook/exercises";
import { stageRequest } from "@lightcone/notebook/labs";
import type { CellResult } from "../result.ts";
import { judgmentIn } from "../judgment.ts";
import { failure, type Execute } from "../runner.ts";

export { cellsOfTests } from "@lightcone/notebook/labs";

export type StageCheck = {
  readonly tests: LabTests;
  /** The path of the stage's checks among the files of the tests. */
  readonly checks: string;
  readonly answer: string;
  /** The whole solution. A check that it leaves untested does not count against the answer. Null if the page has none. */
  readonly reference: string | null;
  readonly seeds?: SeedChoice;
};

/** Runs the checks of one stage with the lab's files, as the command does. */
export function judgeStage(check: StageCheck, execute: Execute): Promise<CellResult> {
  const { tests, checks, answer, reference, seeds } = check;
  async function judge(code: string, excusedChecks?: readonly string[]): Promise<CellResult> {
    const request = stageRequest(tests, checks, code, seeds);
    if ("error" in request) return failure(testId(labAnswer), request.error);
    return execute({ ...request, sharesCode: true, ...(excusedChecks && { excusedChecks }) });
  }
  if (reference === null) return judge(answer);
  return judgeWithExcuses(
    (excused) => judge(answer, excused),
    () => judge(reference),
    judgmentIn,
  );
}
