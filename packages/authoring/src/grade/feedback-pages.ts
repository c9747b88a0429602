import { mkdir, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { standaloneChecksPage } from "@lightcone/diagrams/reports";
import { hiddenLines, plain, publicParts } from "./feedback.ts";
import { pointsOf, type GradedTask, type Subject } from "./judge-answers.ts";
import type { GradedClass, Student } from "./judge-class.ts";
import { counted, sentence } from "./sentence.ts";
import { fullName, type Owner } from "./submissions/owners.ts";

/** Writes one page for each student. `title` is that of the assignment or the course, and `names` are those in the gradebook. */
export async function writeFeedback(
  folder: string,
  title: string,
  graded: GradedClass,
  names?: ReadonlyMap<Owner, string>,
): Promise<void> {
  await mkdir(folder, { recursive: true });
  const taken = new Set<string>();
  for (const student of graded.students) {
    const stem = stemOf(student.owner);
    let name = stem;
    for (let copy = 2; taken.has(name.toLowerCase()); copy++) name = `${stem}-${copy}`;
    taken.add(name.toLowerCase());
    const owner = { ...student.owner, name: names?.get(student.owner) || student.owner.name };
    await writeFile(join(folder, `${name}.html`), pageOf({ ...student, owner }, title, graded));
  }
}

/** The name begins like the student's own file, by which platforms assign uploaded feedback. */
function stemOf({ label, place, name }: Owner): string {
  const start = (label?.text ?? [...new Set([place, name])].filter(Boolean).join("_")).replace(
    /[\p{Cc}/\\:*?"<>|]|^\./gu,
    "_",
  );
  const short = Buffer.from(start).subarray(-200).toString();
  return `${short}${/(_|- )$/.test(short) ? "" : label?.platform === "Brightspace" ? " - " : "_"}feedback`;
}

function pageOf(student: Student, title: string, { subjects, possible }: GradedClass): string {
  const { owner, points, best, unjudged, isLate } = student;
  const sections = subjects.flatMap((subject) => {
    if (subject.tasks.length > 0) return subject.tasks.map((task) => sectionOf(student, subject, task));
    return best.has(subject) ? [sectionOf(student, subject, undefined)] : [];
  });
  // Further lines of a reason are about the instructor's files.
  const parts = unjudged.map(({ file, reason }) =>
    plain(`${posix.basename(file)}: ${sentence(reason.split("\n")[0]!)}`),
  );
  const all = [
    ...(points === null ? [] : sections),
    ...(parts.length > 0 ? [{ title: "Not judged", parts }] : []),
  ];
  const total =
    points === null
      ? ": no answer could be judged"
      : possible > 0
        ? `: ${points} of ${counted(possible, "point")}`
        : "";
  const summary = [
    `${fullName(owner)}${total}.`,
    ...(points !== null && points < possible
      ? ["Checks that the starter already passes earn no points, and a stage of a lab must pass completely."]
      : []),
    ...(isLate ? ["The work was late; these points include no penalty."] : []),
  ].join("\n");
  try {
    return standaloneChecksPage(`Feedback on ${title}`, summary, all);
  } catch {
    // An answer can make up evidence that cannot be drawn. That must not stop the pages of the others.
    const texts = all.map((section) => ({ ...section, parts: section.parts.map(({ text }) => plain(text)) }));
    return standaloneChecksPage(`Feedback on ${title}`, summary, texts);
  }
}

function sectionOf({ best }: Student, subject: Subject, task: GradedTask | undefined) {
  const judged = best.get(subject);
  return {
    title: task
      ? `${task.title} (${pointsOf(task, judged)} of ${counted(task.points, "point")})`
      : ("lab" in subject ? subject.lab : subject.exercise).title,
    parts: judged
      ? [...publicParts(judged, task), ...hiddenLines(judged, task).map(plain)]
      : [plain("No answer was handed in.")],
  };
}
