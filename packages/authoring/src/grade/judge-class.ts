/** Judges the files of a class, and sorts the results by student. */
import type { Assignment } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import {
  sumPoints,
  type Receipt,
  type AssignmentReceipt,
  type ReceiptAnswer,
} from "@lightcone/cells/exercises";
import type { Enrolled, Gradebook } from "./gradebook/gradebook.ts";
import { matchRows, restoreName } from "./gradebook/match.ts";
import {
  bestFirst,
  judgeAnswers,
  nameOf,
  pointsOf,
  type Answer,
  type Judged,
  type Run,
  type Subject,
} from "./judge-answers.ts";
import { addPrivateSeeds } from "./seeds/private-seeds.ts";
import type { Secret } from "./seeds/secret.ts";
import { assignedSubjects, subjectFinder } from "./subjects.ts";
import {
  answersIn,
  assignmentOf,
  emptyReceipt,
  isReceipt,
  notReceipt,
  withOwnUses,
  type HandedIn,
} from "./submissions/handed-in.ts";
import { isLateFor } from "./submissions/lateness.ts";
import type { Owner } from "./submissions/owners.ts";
import { explainWithheld } from "./withheld.ts";
import type { UnjudgedCause } from "./wording.ts";

type Source = {
  readonly file: string;
  readonly owner: Owner;
  readonly receipt: Receipt | AssignmentReceipt;
  /** The student's row in the gradebook, or those of the group's members. */
  readonly rows: readonly Enrolled[];
  /** Null if the assignment has a deadline, but the platform tells no time. */
  readonly isLate: boolean | null;
};
export type Attempt = Source & Judged;

/** A file, or one answer in it, that has no verdict. An ignored one needs no attention. */
export type Unjudged = Omit<HandedIn, "owner"> & {
  readonly owner: Owner | null;
  readonly given?: ReceiptAnswer;
  readonly result: "not judged" | "ignored";
  readonly reason: string;
  /** For the student's comment, because `reason` is English and may quote the file. */
  readonly cause?: UnjudgedCause;
  /** The file may answer a task of the assignment, under a name or in a format that this course does not know. */
  readonly mayHaveAnswer?: boolean;
};

export type Student = {
  readonly owner: Owner;
  /** For each subject, the one that counts comes first. */
  readonly attempts: readonly Attempt[];
  readonly best: ReadonlyMap<Subject, Attempt>;
  readonly unjudged: readonly Unjudged[];
  /** The confirmed points. Null if no answer was judged. */
  readonly points: number | null;
  /** The points without the late files. Null if they are unknown, because Canvas and Moodle export only the latest attempt. */
  readonly pointsInTime: number | null;
  /** Whether an answer that counts was late. */
  readonly isLate: boolean;
  /** The reasons why the work may be worth more than `points`. The mark then needs a correction. */
  readonly whyWithheld?: readonly string[];
};

export type GradedClass = {
  readonly subjects: readonly Subject[];
  readonly students: readonly Student[];
  readonly unjudged: readonly Unjudged[];
  /** The points of the whole assignment. */
  readonly possible: number;
  /** Sentences about the secret of the private seeds. */
  readonly notices: readonly string[];
};

type Options = {
  readonly reader: CourseReader;
  readonly run: Run;
  readonly assignment: Assignment | null;
  readonly book: Gradebook | null;
  readonly secret: Secret;
  readonly withEvidence: boolean;
};

export async function judgeClass(handedIn: readonly HandedIn[], options: Options): Promise<GradedClass> {
  const { reader, run, assignment, book, secret } = options;
  const matching =
    book &&
    matchRows(
      book,
      handedIn.flatMap(({ owner }) => (typeof owner === "string" ? [] : owner)),
    );
  const files = handedIn.map((each) =>
    matching && typeof each.owner !== "string" ? { ...each, owner: restoreName(each.owner, matching) } : each,
  );
  const assigned = assignment === null ? [] : await assignedSubjects(reader, assignment);
  const known = new Map(assigned.map((subject) => [nameOf(subject), subject]));
  const find = subjectFinder(reader);
  const unjudged = otherFiles(files);
  const answers: (Source & Answer)[] = [];
  for (const { file, receipt, owner } of files) {
    if (!isReceipt(receipt) || typeof owner === "string") continue;
    const rows = matching?.matches.get(owner.key)?.rows ?? [];
    const statuses = rows.flatMap(({ status }) => status ?? []);
    const named = assignmentOf(receipt);
    const cause = named === null || named === assignment?.id ? "otherTask" : "otherAssignment";
    for (const given of answersIn(receipt)) {
      const subject = await find(given);
      const mayHaveAnswer = typeof subject === "string" && cause === "otherTask";
      const refuse = (reason: string) =>
        unjudged.push({ file, receipt, owner, given, result: "not judged", reason, cause, mayHaveAnswer });
      if (typeof subject === "string") refuse(subject);
      else if (assignment !== null && !known.has(nameOf(subject)))
        refuse(`the answer to ${nameOf(subject)} is not part of the assignment "${assignment.id}".`);
      else {
        if (assignment === null) known.set(nameOf(subject), subject);
        answers.push({
          file,
          receipt,
          owner,
          given,
          subject,
          rows,
          isLate: isLateFor(assignment?.deadline, owner.label, statuses),
        });
      }
    }
  }
  const { subjects, notices } = await addPrivateSeeds([...known.values()], run, secret);
  for (const subject of subjects) known.set(nameOf(subject), subject);
  const prepared = [...Map.groupBy(answers, ({ owner }) => owner.key).values()].flatMap((own) => {
    const all = own.map(({ given }) => given);
    return own.map(({ subject, given, ...source }) => ({
      ...source,
      subject: known.get(nameOf(subject))!,
      given: assignment === null ? given : withOwnUses(given, all),
    }));
  });
  const students = studentsOf(await judgeAnswers(prepared, run, options), unjudged).map((student) => {
    const whyWithheld = student.points === null ? [] : explainWithheld(student, subjects);
    return whyWithheld.length === 0 ? student : { ...student, whyWithheld };
  });
  const possible = sumPoints(subjects.flatMap(({ tasks }) => tasks.map(({ points }) => points)));
  return { subjects, students, unjudged, possible, notices };
}

export const isCode = (file: string): boolean => /\.[cm]?[jt]s$/i.test(file);

/** The files without a valid receipt or without an owner. */
function otherFiles(files: readonly HandedIn[]): Unjudged[] {
  const submissionOf = ({ owner }: HandedIn) => (typeof owner === "string" ? null : owner.place);
  const placesWith = (has: (receipt: HandedIn["receipt"]) => boolean) =>
    new Set(files.filter(({ receipt }) => has(receipt)).map(submissionOf));
  const withReceipt = placesWith((receipt) => receipt !== null);
  const withAllAnswers = placesWith((receipt) => isReceipt(receipt) && "answers" in receipt);
  return files.flatMap((each): Unjudged[] => {
    const { file, receipt, owner } = each;
    const row = {
      file,
      receipt,
      owner: typeof owner === "string" ? null : owner,
      result: "not judged",
    } as const;
    if (isReceipt(receipt)) return typeof owner === "string" ? [{ ...row, reason: owner }] : [];
    if (receipt === emptyReceipt) return [{ ...row, reason: receipt, cause: "emptyReceipt" }];
    if (receipt !== null)
      return [{ ...row, reason: receipt, cause: "unreadableReceipt", mayHaveAnswer: true }];
    // Code may be one more answer. Any other file matters only if its student has handed in no receipt.
    const isStudents =
      row.owner !== null && (row.owner.label !== null || `/${file}`.includes(`/${row.owner.place}/`));
    const matters = isCode(file)
      ? !withAllAnswers.has(submissionOf(each))
      : isStudents && !withReceipt.has(submissionOf(each));
    if (matters) return [{ ...row, reason: notReceipt, cause: "notReceipt" }];
    return [
      {
        ...row,
        owner: isStudents ? row.owner : null,
        result: "ignored",
        reason: "this file is not a receipt.",
      },
    ];
  });
}

export const { compare } = new Intl.Collator("en", { numeric: true });

const isLate = (attempt: Attempt) => attempt.isLate === true;

export const filesOf = ({ attempts, unjudged }: Pick<Student, "attempts" | "unjudged">): string[] => [
  ...new Set([...attempts, ...unjudged].map(({ file }) => file)),
];

const totalOf = (attempts: readonly Attempt[]) =>
  sumPoints(attempts.flatMap((each) => each.subject.tasks.map((task) => pointsOf(task, each))));

function studentsOf(attempts: readonly Attempt[], unjudged: readonly Unjudged[]): Student[] {
  const owned = unjudged.filter(({ owner, result }) => owner !== null && result === "not judged");
  const students = [...Map.groupBy([...attempts, ...owned], ({ owner }) => owner!.key).values()].map(
    (all) => {
      const bySubject = [
        ...Map.groupBy(
          all.filter((each) => "subject" in each),
          ({ subject }) => subject,
        ).values(),
      ];
      const best = bySubject.map((group) => group.sort(countingFirst)[0]!);
      const bestInTime = bySubject.flatMap((group) => group.find((each) => !isLate(each)) ?? []);
      const platform = all[0]!.owner!.label?.platform;
      const mayHaveEarlier = (platform === "Canvas" || platform === "Moodle") && bestInTime.length === 0;
      return {
        owner: (best[0] ?? all[0]!).owner!,
        attempts: bySubject.flat(),
        best: new Map(best.map((each) => [each.subject, each])),
        unjudged: all.filter((each) => "reason" in each),
        points: best.length === 0 ? null : totalOf(best),
        pointsInTime: best.length === 0 || mayHaveEarlier ? null : totalOf(bestInTime),
        isLate: best.some(isLate),
      };
    },
  );
  return students.sort((a, b) => compare(a.owner.name, b.owner.name) || compare(a.owner.key, b.owner.key));
}

const countingFirst = (a: Attempt, b: Attempt) =>
  bestFirst(a, b) ||
  Number(isLate(a)) - Number(isLate(b)) ||
  compare(a.receipt.date ?? "", b.receipt.date ?? "") ||
  compare(a.file, b.file);
