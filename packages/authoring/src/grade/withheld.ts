/** Why nobody but the instructor can give a student's mark. */
import { scoreDrill } from "@lightcone/cells/exercises";
import { isUndecided, type UndecidedCause } from "./drills/judge-drill.ts";
import { pointsOf, type Judged, type Subject } from "./judge-answers.ts";
import type { Student } from "./judge-class.ts";
import { counted } from "./sentence.ts";

const causes: Readonly<Record<UndecidedCause, string>> = {
  broken: "the drill did not run",
  changed: "the receipt has another question, and its verdict differs from today's",
  formerKey: "today's drill refuses an answer that the receipt calls right",
};

/** One sentence for each thing that could raise the student's points. The mark is certain if there is none. */
export function explainWithheld(student: Student, subjects: readonly Subject[]): string[] {
  const lacksAnswer = subjects.some((subject) => subject.tasks.length > 0 && !student.best.has(subject));
  const unread = student.unjudged.filter(({ mayHaveAnswer }) => lacksAnswer && mayHaveAnswer);
  return [
    ...student.attempts
      .filter((attempt) => isOpen(attempt, student.best.get(attempt.subject)))
      .flatMap(describeDrill),
    ...new Set(unread.map(({ file }) => `A task has no answer, which may be in ${file} (see "Not judged").`)),
  ];
}

/** Whether undecided variants could earn more than `best` does. */
export function isOpen({ subject, tries = [] }: Judged, best: Judged | undefined): boolean {
  const [task] = subject.tasks;
  if (!("drill" in subject) || task === undefined) return false;
  const atMost = tries.map((each) => ({ isRight: each.isRight || isUndecided(each) }));
  return scoreDrill(subject.terms, atMost) > pointsOf(task, best);
}

function describeDrill({ subject, given, tries = [] }: Judged): string | [] {
  if (!("drill" in subject)) return [];
  const { terms } = subject;
  const claimed = tries.map((each) => ({ isRight: each.wasAccepted ?? each.isRight }));
  const reasons = [...Map.groupBy(tries.filter(isUndecided), ({ doubt }) => doubt as UndecidedCause)].map(
    ([cause, group]) => `In ${counted(group.length, "variant")}, ${causes[cause]}.`,
  );
  const points = `${counted(scoreDrill(terms, tries), "point")} confirmed, ${scoreDrill(terms, claimed)} claimed`;
  return `${given.lesson}/${given.exercise}: ${points}. ${reasons.join(" ")}`;
}
