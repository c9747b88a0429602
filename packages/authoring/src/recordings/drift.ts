import type { LessonCell, LessonIR } from "@lightcone/lessons";
import type { CourseReader } from "@lightcone/lessons/load";
import type { CellResult } from "@lightcone/runtime";
import { inCell } from "../cells/in-cell.ts";
import { diffLines, showDiff } from "./line-diff.ts";
import type { Problem } from "../course/problem.ts";
import {
  differenceFrom,
  formatRecording,
  leftOverRecordings,
  readOutput,
  recordingFile,
} from "./recording.ts";

const mostLines = 20;

const noteOn = ({ id, expectThrows }: LessonCell, { error }: CellResult, record: string): string =>
  error === null || error.message.includes(expectThrows ?? "")
    ? `cell \`${id}\` has the same result, with other wording, fields or layout. To update its page: ${record}.`
    : `the error of cell \`${id}\` now says "${error.message}" To update its page, correct \`expect-throws\` and run ${record}.`;

/** The differences between the recorded outputs of a lesson and the current ones. */
export async function driftOf(
  course: CourseReader,
  lesson: LessonIR,
  results: readonly CellResult[],
): Promise<{ readonly problems: readonly Problem[]; readonly notes: readonly string[] }> {
  const record = `\`npx --no lightcone record --lesson ${lesson.slug}\``;
  const problems: Problem[] = [];
  const notes: string[] = [];
  for (const result of results) {
    const cell = lesson.cells.find(({ id }) => id === result.cell)!;
    const at = { line: 1, column: 1 };
    const recorded = await readOutput(course, lesson, cell.id);
    if (!recorded.ok) problems.push(...recorded.problems);
    else if (recorded.value === null) {
      const message = `the output of cell \`${cell.id}\` is not recorded`;
      problems.push(inCell(lesson, cell, at, { message, hint: `Record it: ${record}.`, isUnrecorded: true }));
    } else {
      const difference = await differenceFrom(course, lesson, recorded.value, result, recorded.hasAllPrints);
      if (difference === "presentation") notes.push(noteOn(cell, result, record));
      if (difference !== "result") continue;
      const before = formatRecording(recorded.value as object);
      const now = formatRecording(result);
      const message = `the output of cell \`${cell.id}\` has changed (- recorded, + now)`;
      const details = showDiff(diffLines(before.split("\n"), now.split("\n")), mostLines);
      const hint = `Find out why. If the new output is right, record it: ${record}.`;
      problems.push(inCell(lesson, cell, at, { message, details, hint }));
    }
  }
  for (const id of await leftOverRecordings(course, lesson)) {
    const message = `this is the output of a cell \`${id}\`, which the lesson does not have`;
    const hint = `If the cell was renamed, restore its id, because readers' edits are saved under it. If it was removed, remove this file: ${record}.`;
    problems.push({ file: recordingFile(lesson, id), line: 1, column: 1, message, hint });
  }
  return { problems, notes };
}
