import { pointsOf } from "./judge-answers.ts";
import type { GradedClass, Student } from "./judge-class.ts";
import type { Mark } from "./marks.ts";
import { unjudgedCauses, type Wording } from "./wording.ts";

/** What a student reads beside the mark: points and the instructor's comments, but no check, no note and no text of any student. */
export function commentLines(mark: Mark, { subjects, possible }: GradedClass, t: Wording): string[] {
  const { points, student, shares, corrected } = mark;
  const work = shares ?? student;
  const comments = corrected?.comments ?? [];
  if (points === null)
    return work ? [t("noneJudged"), ...explainUnjudged(work, t), ...comments] : [...comments];
  const total = t(shares?.points === points ? "groupTotal" : "total", { points, count: possible });
  if (work === undefined || work.points === null) return [total, ...comments];
  const tasks = subjects.flatMap((subject) =>
    subject.tasks.map((task) => {
      const judged = work.best.get(subject);
      return t(judged ? "task" : "unansweredTask", {
        title: beforeColon(task.title, t),
        points: pointsOf(task, judged),
        possible: task.points,
      });
    }),
  );
  const change = points === work.points ? [] : [t("totalChanged", { earned: work.points })];
  const reasons = work.best.size < subjects.length ? explainUnjudged(work, t) : [];
  return [total, ...tasks, ...reasons, ...change, ...comments];
}

/** Quotes a title that ends in punctuation. Other lines keep their released form, so that grading again does not rewrite them. */
const beforeColon = (title: string, t: Wording) =>
  /\p{Terminal_Punctuation}$/u.test(title) ? t("quoted", { title }) : title;

const explainUnjudged = ({ unjudged }: Student, t: Wording): string[] =>
  unjudgedCauses.filter((cause) => unjudged.some((each) => each.cause === cause)).map((cause) => t(cause));
