import { posix } from "node:path";
import type { Translation } from "@lightcone/base";
import { renderHtml } from "@lightcone/diagrams/parts";
import {
  answerErrorView,
  findingsStyleSheet,
  findingsView,
  standaloneChecksPage,
} from "@lightcone/diagrams/reports";
import { workedStyleSheet, type WorkedAnswers } from "./drills/worked-answers.ts";
import { asReport, hiddenLines, type Part, plain, publicParts } from "./feedback.ts";
import { isUntouched, pointsOf, type GradedTask, type Judged, type Subject } from "./judge-answers.ts";
import type { GradedClass, Student } from "./judge-class.ts";
import { isWithheld, type Mark } from "./marks.ts";
import { sentence } from "./sentence.ts";
import { fullName, type Owner } from "./submissions/owners.ts";
import type { Wording } from "./wording.ts";

/** What all pages have in common. `title` is that of the assignment or the course. */
type Common = {
  readonly title: string;
  readonly graded: GradedClass;
  readonly worked: WorkedAnswers;
  readonly translation: Translation | undefined;
  readonly t: Wording;
};

/** One page for each student with a file or a correction. */
export function* feedbackPages(
  marks: readonly Mark[],
  common: Common,
): Generator<{ readonly name: string; readonly html: string }> {
  const taken = new Set<string>();
  for (const mark of marks.filter(({ student, corrected }) => student || corrected)) {
    const stem = stemOf(mark.student?.owner ?? { label: null, place: mark.name, name: mark.id });
    let name = stem;
    for (let copy = 2; taken.has(name.toLowerCase()); copy++) name = `${stem}-${copy}`;
    taken.add(name.toLowerCase());
    yield { name: `${name}.html`, html: pageOf(mark, common) };
  }
}

/** The name begins like the student's own file, by which platforms assign uploaded feedback. */
function stemOf({ label, place, name }: Pick<Owner, "label" | "place" | "name">): string {
  const start = (label?.text ?? [...new Set([place, name])].filter(Boolean).join("_")).replace(
    /[\p{Cc}/\\:*?"<>|]|^\./gu,
    "_",
  );
  const short = Buffer.from(start).subarray(-200).toString();
  return `${short}${/(_|- )$/.test(short) ? "" : label?.platform === "Brightspace" ? " - " : "_"}feedback`;
}

function pageOf(mark: Mark, common: Common): string {
  const { title, graded, t } = common;
  const comments = mark.corrected?.comments ?? [];
  const sections = [
    ...(comments.length > 0 ? [{ title: t("fromInstructor"), parts: comments.map(plain) }] : []),
    ...(mark.student ? sectionsOf(mark.student, graded.subjects, t) : []),
  ].map((section) => ({ ...section, parts: section.parts.map((part) => drawn(part, common)) }));
  return standaloneChecksPage(t("title", { title }), summaryOf(mark, graded.possible, t), sections, {
    styleSheet: findingsStyleSheet + workedStyleSheet,
    language: { ...t.mark(), footer: t("footer") },
  });
}

function drawn({ text, findings, error, about, isReport }: Part, { worked, translation }: Common) {
  const asText = { text, shows: null, isReport, html: about && worked.get(about) };
  if (error) return { ...asText, text: "", html: renderHtml(answerErrorView(error.text, error.code)) };
  if (findings === undefined) return asText;
  try {
    return { text: "", shows: null, html: renderHtml(findingsView(findings, translation)) };
  } catch {
    // An answer can make up evidence that cannot be drawn. That must not stop the pages of the others.
    return asText;
  }
}

function summaryOf(mark: Mark, possible: number, t: Wording): string {
  const { points, student } = mark;
  if (isWithheld(mark)) return t("withheld", { student: fullName(mark) });
  if (points === null) return t("noneJudgedOf", { student: fullName(mark) });
  const earned = student?.points ?? null;
  const isCorrected = points !== earned;
  const explained = earned !== null && earned < possible ? [...student!.best.keys()] : [];
  return [
    possible > 0 ? `${fullName(mark)}: ${t("total", { points, count: possible })}` : `${fullName(mark)}.`,
    ...(mark.isGroup ? [t("ofGroup")] : []),
    ...(isCorrected ? [earned === null ? t("setByHand") : t("corrected", { earned })] : []),
    ...(explained.some((subject) => "exercise" in subject) ? [t("aboutExercises")] : []),
    ...(explained.some((subject) => "lab" in subject) ? [t("aboutLabs")] : []),
    ...(student?.isLate ? [t(isCorrected ? "late" : "lateWithoutPenalty")] : []),
  ].join("\n");
}

function sectionsOf(student: Student, subjects: readonly Subject[], t: Wording) {
  const { points, best, unjudged } = student;
  const sections = subjects.flatMap((subject) => {
    if (subject.tasks.length > 0) return subject.tasks.map((task) => sectionOf(student, subject, task, t));
    return best.has(subject) ? [sectionOf(student, subject, undefined, t)] : [];
  });
  // Further lines of a reason are about the instructor's files.
  const parts = unjudged.map(({ file, reason }) =>
    asReport(plain(`${posix.basename(file)}: ${sentence(reason.split("\n")[0]!)}`)),
  );
  return [
    ...(points === null ? [] : sections),
    ...(parts.length > 0 ? [{ title: t("notJudged"), parts }] : []),
  ];
}

function sectionOf({ best }: Student, subject: Subject, task: GradedTask | undefined, t: Wording) {
  const judged = best.get(subject);
  return {
    title: task
      ? t("section", { title: task.title, points: pointsOf(task, judged), count: task.points })
      : ("lab" in subject ? subject.lab : "drill" in subject ? subject.drill : subject.exercise).title,
    parts: partsOf(judged, task, t),
  };
}

function partsOf(judged: Judged | undefined, task: GradedTask | undefined, t: Wording) {
  if (judged === undefined) return [plain(t("noAnswer"))];
  if (isUntouched(judged)) return [plain(t("notStarted"))];
  return [...publicParts(judged, task, t), ...hiddenLines(judged, task, t).map(plain)];
}
