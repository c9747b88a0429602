/** Writes the upload, or removes an earlier one if nothing changes, and says what the platform will take. */
import { uploadName, type Download } from "../inputs.ts";
import type { Outputs } from "../outputs.ts";
import { counted } from "../sentence.ts";
import { isUploaded, type Decision } from "./decide.ts";
import type { Gradebook } from "./gradebook.ts";
import { formatUpload } from "./upload-file.ts";
import { listNames } from "./upload-lists.ts";

type Options = {
  readonly assignment: string;
  readonly possible: number;
  readonly outputs: Outputs;
  readonly lacksCorrections: boolean;

  readonly say: (line: string) => void;
};

/** Returns the decisions that take effect: all but the rows that Moodle is known to skip. */
export async function writeUpload(
  download: Download,
  decisions: readonly Decision[],
  { assignment, possible, outputs, lacksCorrections, say }: Options,
): Promise<Decision[]> {
  const { book, request, file } = download;
  const { commentsAt, assumedYes } = book.source.layout;
  // An earlier upload that stands for its download is replaced, unless it may have the marks of another column.
  const name = uploadName(request.column === undefined ? file : request.file);
  const keyOf = ({ row }: Decision) => `${assignment} ${row.id}`;
  const times = decisions.flatMap((each) =>
    typeof each.row.gradedAt === "string" ? [[keyOf(each), each.row.gradedAt] as const] : [],
  );
  const outdated = await outputs.recordTimes(name, new Map(times));
  // These rows stay in the file, because a reopened attempt also has an earlier time, and Moodle makes the final check.
  const skipped = new Set(decisions.filter((each) => isUploaded(each) && outdated.has(keyOf(each))));
  const effective = decisions.filter((each) => !skipped.has(each));

  if (download.notice) say(download.notice);
  const bytes = formatUpload(book, decisions);
  // One download may serve several assignments.
  const source = Buffer.concat([Buffer.from(book.column), download.bytes]);
  const isRevised = await outputs.recordUpload(name, source, bytes ?? "");
  const written = bytes && (await outputs.write(name, bytes));
  if (written === null) say(`There is nothing to upload to ${book.platform}.`);
  else say(`${written} has ${describeChanges(book, effective, possible)}.`);
  for (const removed of await outputs.removeVersions(name, written))
    say(`The earlier ${removed} was removed, so that nobody uploads it by mistake.`);
  if (written !== null && request.column === undefined) say(`The marks are in the column "${book.column}".`);
  if (written !== null && request.writesComments && commentsAt === undefined)
    say(`It has no comments, because only Moodle's worksheet takes them, in its column "Feedback comments".`);
  if (effective.some((each) => isUploaded(each) && each.row.gradedAt))
    say(
      "Check that your Moodle profile uses the server's time zone. If it does not, change it and grade a new worksheet, or Moodle may skip marks or overwrite newer ones.",
    );

  if (written !== null && assumedYes !== undefined)
    say(
      `Warning: "${assumedYes}" in ${file} is taken to mean yes. If it means no, all marks are locked, so do not upload.`,
    );
  if (outdated.size > 0)
    say(
      `Warning: ${file} is older than a worksheet that you have graded before. Download a new worksheet, and grade again.`,
    );
  else if (isRevised)
    say(
      `If you have uploaded an earlier result of ${file}, download that table anew and grade again, or ${book.platform} may miss today's changes.`,
    );
  if (skipped.size > 0)
    say("These rows are not counted, because Moodle skips a row if it has a later change:");
  for (const line of listNames([...skipped])) say(`  ${line}`);
  if (written !== null && lacksCorrections)
    say("Before you upload it, see the corrections below that were not read or not applied.");
  else if (written !== null && outdated.size === 0)
    say(`When you have read this summary, upload ${written} to ${book.platform}.`);
  return effective;
}

function describeChanges(book: Gradebook, decisions: readonly Decision[], possible: number): string {
  const marks = decisions.filter(({ outcome }) => outcome === "new").length;
  const comments = decisions.filter(({ comment }) => comment?.isNew).length;
  const content = `${counted(marks, "mark")}${comments > 0 ? ` and ${counted(comments, "comment")}` : ""} for ${book.platform}`;
  if (marks === 0 || book.possible === possible) return content;
  return book.possible === 0
    ? `${content}, not scaled, because the table has no maximum`
    : `${content}, scaled to the column's ${counted(book.possible, "point")}`;
}
