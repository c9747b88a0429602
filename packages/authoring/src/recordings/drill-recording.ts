/** `recorded/drills/ID.json` has the first variant of a drill, in the format of a cell's output. */
import { mkdir, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { readDrillResult } from "@lightcone/diagrams/drill";
import type { LessonIR } from "@lightcone/lessons";
import type { CourseReader } from "@lightcone/lessons/load";
import type { CellResult } from "@lightcone/runtime";
import { isOwnCourse } from "../course/own-course.ts";
import { writeIfChanged } from "../course/files.ts";
import type { Problem } from "../course/problem.ts";
import { formatRecording, readOutput, recordingFile, recordingsIn } from "./recording.ts";

type Results = ReadonlyMap<string, CellResult>;

export async function writeDrills(
  course: CourseReader,
  lesson: LessonIR,
  results: Results = new Map(),
): Promise<void> {
  for (const [id, result] of results) {
    const path = course.pathOf(recordingFile(lesson, id));
    await mkdir(dirname(path), { recursive: true });
    await writeIfChanged(path, formatRecording(result));
  }
  for (const id of await leftOver(course, lesson, results))
    await rm(course.pathOf(recordingFile(lesson, id)));
}

export async function drillDrift(
  course: CourseReader,
  lesson: LessonIR,
  results: Results = new Map(),
): Promise<Problem[]> {
  const problemOf = (id: string, message: string): Problem => ({
    file: recordingFile(lesson, id),
    line: 1,
    column: 1,
    message,
    hint: `If that is intended, run \`npx --no lightcone record --lesson ${lesson.slug}\`.`,
  });
  // Other courses must still pass after an upgrade that draws a picture differently.
  const contentOf = (result: CellResult) => {
    const read = readDrillResult(result);
    return read.ok && (isOwnCourse(course) ? JSON.stringify(read) : read.variant.fingerprint);
  };
  const problems = (await leftOver(course, lesson, results)).map((id) =>
    problemOf(id, "the lesson no longer has this drill"),
  );
  for (const [id, result] of results) {
    const recorded = await readOutput(course, lesson, id);
    if (!recorded.ok) problems.push(...recorded.problems);
    else if (recorded.value === null)
      problems.push({
        ...problemOf(id, "the lesson has a new drill, which is not recorded"),
        isUnrecorded: true,
      });
    else if (contentOf(recorded.value as CellResult) !== contentOf(result))
      problems.push(problemOf(id, "the first variant of this drill has changed since it was recorded"));
  }
  return problems;
}

const leftOver = async (course: CourseReader, lesson: LessonIR, results: Results) =>
  (await recordingsIn(course, lesson, "drills"))
    .map((name) => `drills/${name}`)
    .filter((id) => !results.has(id));
