import { feedbackMessages, translator } from "@lightcone/base";
import type { CommandContext, GradeCommand } from "../commands.ts";
import { openCourseAt } from "../course/load.ts";
import { attentionList } from "./attention.ts";
import { refuse } from "./command.ts";
import { commentLines } from "./comment-lines.ts";
import { applyCorrections } from "./corrections/apply.ts";
import { readCorrections } from "./corrections/read.ts";
import { csvOf } from "./csv.ts";
import { columns, gradeRows, markRows, results, type Row } from "./grade-rows.ts";
import { fillGradebook } from "./gradebook/fill.ts";
import { gradingTimes } from "./gradebook/gradebook.ts";
import { identitiesOf } from "./identities.ts";
import { checkOutputs, chooseAssignment, copyOf, openGradebook, readClass } from "./inputs.ts";
import { judgeClass } from "./judge-class.ts";
import { marksOf } from "./marks.ts";
import { openOutputs } from "./outputs.ts";
import { counted } from "./sentence.ts";
import { loaded, openRun } from "./subjects.ts";

/**
 * Judges all receipts of a class, and writes tables and feedback. The exit status is 0 if all answers pass, 1 if one fails, and 2 if
 * a file could not be judged, a student is not in the gradebook, a correction was not applied, or a file could not be written.
 */
export const grade = (command: GradeCommand, given: CommandContext): Promise<number> =>
  gradeClass(command, given).catch((error: unknown) => refuse(error, given));

async function gradeClass(command: GradeCommand, given: CommandContext): Promise<number> {
  const { out, marks: marksFile, feedback, gradebook, seeds } = command;
  const { cwd, print } = given;
  given.onProgress?.("Reading the files");
  const files = await readClass(command, cwd);
  await checkOutputs(command, cwd);
  const book = await openGradebook(command, cwd);
  const reader = openCourseAt(given.course, given);
  const course = loaded(await reader.course());
  const assignment = chooseAssignment(command, course, files);
  const corrections = await readCorrections(command.path, cwd, course.assignments ?? []);
  const run = await openRun(reader, given);
  given.onProgress?.("Judging");
  const graded = await judgeClass(files, {
    reader,
    run,
    assignment,
    book,
    seeds,
    withEvidence: feedback !== undefined,
  });
  const { students, possible } = graded;
  const own = corrections.rows.filter((correction) => correction.assignment === assignment?.id);
  const { marks, skipped } = applyCorrections(marksOf(students, book), own, book !== null);
  const identities = identitiesOf(marks);
  const rows = gradeRows(graded, identities, course.title);
  const table = csvOf([columns, ...rows.map((row) => columns.map((column) => row[column]))]);
  if (!out && !marksFile && !feedback && !gradebook) {
    print(table);
    return statusOf(rows);
  }

  const t = translator(feedbackMessages, course.translation);
  const filled =
    book &&
    fillGradebook(
      book,
      marks,
      possible,
      (mark) => (gradebook?.writesComments ? commentLines(mark, graded, t) : []),
      t,
    );
  const say = (line: string) => print(`${line.replace(/\p{Cc}/gu, " ")}\n`);
  const outputs = openOutputs(cwd);
  let oldPages: readonly string[] = [];
  // Without the byte order mark, Excel misreads accents.
  const writeTable = (file: string, text: string) => outputs.write(file, `\uFEFF${text}`);
  try {
    say(`${out ? await writeTable(out, table) : "The class"} has ${totals(rows)}.`);
    if (assignment) say(`The assignment "${assignment.id}" has ${counted(possible, "point")}.`);
    if (filled && gradebook) {
      const file = await outputs.write(copyOf(gradebook.file), filled.bytes);
      const isScaled = ![0, possible].includes(book.possible);
      const scale = isScaled ? `, scaled to the column's ${counted(book.possible, "point")}` : "";
      const comments = filled.commented.size > 0 ? ` and ${counted(filled.commented.size, "comment")}` : "";
      say(`${file} has ${counted(filled.count, "mark")}${comments} for ${book.platform}${scale}.`);
      if (outputs.hasSeenLater(file, gradingTimes(book, assignment!.id)))
        say(
          `Warning: ${gradebook.file} is older than a worksheet that you have graded before. Uploading ${file} could undo later marks and comments, so download a new worksheet, and grade again.`,
        );
      if (gradebook.column === undefined) say(`The marks are in the column "${book.column}".`);
      if (gradebook.writesComments && book.students.every((row) => book.commentFor(row) === null))
        say(
          `It has no comments, because only Moodle's worksheet takes them, in its column "Feedback comments".`,
        );
    }
    if (marksFile) {
      const file = await writeTable(
        marksFile,
        csvOf(markRows(graded, marks, identities, assignment?.deadline !== undefined)),
      );
      const count = marks.filter(
        ({ student, isGroup, points }) => !isGroup && (student || points !== null),
      ).length;
      say(`${file} has the points of ${counted(count, "student")}.`);
    }
    if (feedback) {
      const { writeFeedback } = await import("./write-feedback.ts");
      const { title } = assignment ?? course;
      const written = await writeFeedback(feedback, { title, graded, marks, reader, outputs, t }, given);
      say(`${written.file} has ${counted(written.count, "page")}.`);
      oldPages = written.oldPages;
    }
  } finally {
    await outputs.close();
  }
  const { spared } = outputs;
  attentionList({
    course: course.title,
    assignment,
    graded,
    rows,
    marks,
    identities,
    filled,
    corrections,
    skipped,
    spared,
    hasPages: feedback !== undefined,
    oldPages,
  }).forEach(say);
  const isIncomplete = (filled?.unmatched.length ?? 0) + skipped.length + spared.size > 0;
  return statusOf(rows) || (isIncomplete ? 2 : 0);
}

function totals(rows: readonly Row[]): string {
  const counts = results
    .map((result) => [rows.filter((row) => row.result === result).length, result] as const)
    .filter(([count]) => count > 0);
  const files = new Set(rows.filter(({ result }) => result !== "ignored").map(({ file }) => file)).size;
  const detail =
    files === rows.length ? "" : `, with ${counted(rows.length, "result")} for single tasks or files`;
  return `${counted(files, "receipt")}${detail}: ${counts.map(([count, result]) => `${count} "${result}"`).join(", ")}`;
}

function statusOf(rows: readonly Row[]): number {
  if (rows.some(({ result }) => result === "fails")) return 1;
  return rows.some(({ result }) => result === "not judged") ? 2 : 0;
}
