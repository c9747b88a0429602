/** What the table says about each receipt of a class. */
import type { HandedIn } from "./handed-in.ts";
import type { JudgedReceipt } from "./judge-receipts.ts";

export type Row = {
  readonly student: string;
  readonly exercise: string;
  /** `repeated`: the answer passes, and another receipt of the student for the exercise counts. */
  readonly result: "passes" | "repeated" | "fails" | "not judged";
  readonly reason: string;
  readonly lesson: string;
  readonly date: string;
  readonly file: string;
};

export const columns = [
  "student",
  "exercise",
  "result",
  "reason",
  "lesson",
  "date",
  "file",
] as const satisfies readonly (keyof Row)[];

/** A file with the result of judging it; an error message if it was not judged. */
export type Graded = HandedIn & { readonly judged: JudgedReceipt | string };

/** One row for each file, or for each stage of a lab, by student and exercise. `course` is the title of the course here. */
export function gradeRows(graded: readonly Graded[], course: string): Row[] {
  const all = graded
    .map((each) => ({ ...each, row: rowOf(each, course) }))
    .sort((a, b) => byRow(a.row, b.row));
  /** The file that was first, by the student and the exercise, by the whole receipt, or by the answer. */
  const firsts = new Map<string, string>();
  const firstWith = (file: string, ...key: readonly unknown[]) => {
    const name = JSON.stringify(key);
    const first = firsts.get(name);
    if (first === undefined) firsts.set(name, file);
    return first;
  };
  return all.map(({ row, receipt, judged }) => {
    if (row.result !== "passes" || typeof receipt === "string" || typeof judged === "string") return row;
    const { student, lesson, exercise, file } = row;
    const noted = (note: string): Row => ({ ...row, reason: `${note} ${row.reason}`.trim() });
    const original = receipt.student ? firstWith(file, "receipt", exercise, receipt) : undefined;
    // Two students may have the same name, so their folders count, too.
    const counted = firstWith(file, "student", student, ownerOf(file), lesson, exercise);
    if (counted !== undefined)
      return { ...noted(`Another receipt of the student counts: ${counted}.`), result: "repeated" };
    if (original !== undefined) return noted(`The same receipt is in ${original}.`);
    const answer = receipt.answer.trim();
    if (answer === judged.exercise.solution.text.trim())
      return noted("The answer is the reference solution.");
    const same = firstWith(file, "answer", lesson, exercise, answer);
    return same === undefined ? row : noted(`The answer is the same as in ${same}.`);
  });
}

function rowOf({ file, receipt, judged }: Graded, course: string): Row {
  const nobody = { student: nameIn(ownerOf(file)), exercise: "", lesson: "", date: "", file };
  if (typeof receipt === "string") return { ...nobody, result: "not judged", reason: sentence(receipt) };
  const { student = "", date = "", lesson, exercise } = receipt;
  const row = { ...nobody, student: nameIn(student) || nobody.student, date, lesson, exercise };
  const isForeign = receipt.course !== undefined && receipt.course !== course;
  const notes = isForeign ? [`The receipt is from the course "${receipt.course}".`] : [];
  if (typeof judged === "string")
    return { ...row, result: "not judged", reason: [...notes, sentence(judged)].join(" ") };
  const { verdict, changes } = judged;
  const complaints =
    verdict.details.length === 0 && !verdict.passes ? [`the answer ${verdict.text}`] : verdict.details;
  if (changes.isAnswerEdited) notes.push("The answer was edited after the receipt was made.");
  return {
    ...row,
    lesson: judged.lesson.slug,
    exercise: judged.exercise.id,
    result: verdict.passes ? "passes" : "fails",
    reason: [...complaints.map(sentence), ...notes].join(" "),
  };
}

/**
 * The student to whom a file without a name belongs: the first folder in its path. A file in no folder may begin with the name, as in
 * `ada_12_receipt-method-sell-once.json`.
 */
function ownerOf(file: string): string {
  const [first, ...rest] = file.split("/");
  if (rest.length > 0) return first!;
  const name = file.replace(/\.\w+$/, "");
  return name.replace(/[\s_.-]*receipt.*$/i, "") || name;
}

/** Platforms and students write accents and spaces in different ways. */
const nameIn = (text: string) => text.normalize("NFC").replace(/\s+/g, " ").trim();

/** An error message of the command as a sentence, without the advice for a single file. */
function sentence(message: string): string {
  const text = message.replace(/^✗ /, "").replace(" Name the file of the receipt.", "").trim();
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? "" : "."}`;
}

const { compare } = new Intl.Collator("en", { numeric: true });
const order = ["student", "lesson", "exercise", "date", "file"] as const satisfies readonly (keyof Row)[];

function byRow(a: Row, b: Row): number {
  const differing = order.find((column) => compare(a[column], b[column]) !== 0);
  return differing === undefined ? 0 : compare(a[differing], b[differing]);
}
