import { join } from "node:path";
import { labOfSlug, type Receipt } from "@lightcone/notebook/exercises";
import type { CourseReader } from "@lightcone/lessons/load";
import { runContained } from "../contained/run-contained.ts";
import { libraryFile } from "../course-files.ts";
import type { ExecuteOptions } from "../execute/execute.ts";
import { withFinalTest } from "../exercises/final-test.ts";
import { findExercise, type FoundExercise } from "../exercises/find-exercise.ts";
import { judgeRequest } from "../exercises/judge-request.ts";
import { packageVersions } from "../exercises/package-versions.ts";
import { changesSince, type Changes } from "../exercises/receipt-changes.ts";
import { finalVerdict, verdictOn, type ReceiptVerdict } from "../exercises/receipt-verdict.ts";
import { findLab } from "../labs/find-lab.ts";
import type { Locate } from "../locate.ts";
import type { ResultCache } from "../cache/result-cache.ts";
import { modulesOf } from "../modules/course-modules.ts";
import { judgeLabs, type LabAnswer } from "./judge-labs.ts";

export type GradingContext = {
  readonly course: CourseReader;
  readonly stallSeconds: number;
  readonly locate: Locate;
  readonly cache: ResultCache | undefined;
};

/** The verdict on an exercise, or on one stage of a lab. */
export type JudgedReceipt = {
  readonly lesson: Pick<FoundExercise["lesson"], "slug">;
  readonly exercise: Pick<FoundExercise["exercise"], "id" | "solution">;
  readonly verdict: ReceiptVerdict;
  readonly changes: Pick<Changes, "isAnswerEdited" | "sentences">;
};

/**
 * Judges the answers of many receipts on all cores, and equal answers only once. The results are in the order of the receipts; an
 * error message replaces the result if the course does not have the exercise. A lab has a verdict for each stage.
 * @throws {LibraryError} if the library of the cells does not load.
 */
export async function judgeReceipts(
  receipts: readonly Receipt[],
  { course, stallSeconds, locate, cache }: GradingContext,
): Promise<(JudgedReceipt[] | string)[]> {
  const exercises = new Map<string, Promise<FoundExercise | string>>();
  const asked: (string | Asked | LabAnswer)[] = [];
  for (const receipt of receipts) {
    const lab = labOfSlug(receipt.lesson);
    if (lab !== null) {
      const found = await findLab([course], lab);
      asked.push(typeof found === "string" ? found : { lab: found.lab, receipt });
      continue;
    }
    const name = JSON.stringify([receipt.lesson, receipt.exercise]);
    const finding = exercises.get(name) ?? findExercise(course, receipt.lesson, receipt.exercise);
    exercises.set(name, finding);
    const found = await finding;
    asked.push(typeof found === "string" ? found : { ...found, receipt });
  }

  const options = {
    library: locate(join(course.folder, libraryFile)),
    stallSeconds,
    cache,
    modules: await modulesOf(course),
  };
  const known = asked.filter((each) => typeof each !== "string");
  const ofExercises = await judgeAll(
    known.filter((each) => "exercise" in each),
    options,
  );
  const ofLabs = await judgeLabs(
    known.filter((each) => "lab" in each),
    options,
  );
  return asked.map((each) =>
    typeof each === "string" ? each : "lab" in each ? ofLabs.shift()! : [ofExercises.shift()!],
  );
}

type Asked = FoundExercise & { readonly receipt: Receipt };

/** Runs the page's test on every answer, and then the final test on those that pass. */
async function judgeAll(asked: readonly Asked[], options: ExecuteOptions): Promise<JudgedReceipt[]> {
  const requests = asked.map(({ lesson, exercise, receipt }) =>
    judgeRequest(lesson, exercise, receipt.answer),
  );
  const results = await runContained(requests, options);
  const judged = asked.map((each, place) => {
    const changes = changesSince(each.receipt, each, requests[place]!, packageVersions);
    return { ...each, changes, verdict: verdictOn(each.receipt, results[place]!, changes) };
  });
  const open = judged.filter(({ exercise, verdict }) => verdict.passes && exercise.finalTest);
  const finals = await runContained(
    open.map(({ lesson, exercise, receipt }) =>
      judgeRequest(lesson, withFinalTest(exercise)!, receipt.answer),
    ),
    options,
  );
  return judged.map((each) => {
    const final = finals[open.indexOf(each)];
    return final === undefined ? each : { ...each, verdict: finalVerdict(each.verdict, final) };
  });
}
