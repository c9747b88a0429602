import type { LessonIR } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import type { CellResult } from "@lightcone/cells/runtime";
import { inCell } from "../cells/in-cell.ts";
import { differenceFrom } from "../compare/compare-results.ts";
import type { Problem } from "../course/problem.ts";
import { changedLines, type Drift, noteOn } from "./changes.ts";
import { leftOverRecordings, readOutput, recordingFile } from "./recording.ts";

/** The differences between the recorded outputs of a lesson and the current ones. */
export async function driftOf(
  course: CourseReader,
  lesson: LessonIR,
  results: readonly CellResult[],
): Promise<Drift> {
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
      const difference = differenceFrom(recorded, result);
      if (difference === "none") continue;
      const details = changedLines(recorded.value, result);
      if (difference === "presentation") {
        const isMisquoted = result.error?.message.includes(cell.expectThrows ?? "") === false;
        const remedy = isMisquoted ? `correct \`expect-throws\`, and run ${record}` : record;
        notes.push(noteOn(`cell \`${cell.id}\``, details, remedy));
        continue;
      }
      const message = `the output of cell \`${cell.id}\` has changed (- recorded, + now)`;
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
