import { messagesOf } from "@lightcone/components/messages";
import { siteMessages } from "@lightcone/base";
import { writtenProblemsOf, type LessonIR } from "@lightcone/mdx";
import { Fragment } from "react";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { inLanguage } from "../language.ts";
import { hasPractice, summarizedBy } from "./review-data.ts";
import { plansWithout } from "../plans/neighbors.tsx";
import { plansOf } from "../plans/plans.ts";
import { linkTo } from "../link-to.tsx";

/** The part, week and paths that end with a lesson and have questions, each with the plans in which it is shown. */
function unitsEndingWith(course: ReadCourse, { slug }: LessonIR) {
  const plans = plansOf(course);
  const parts = course.parts.map(({ title, lessons }) => ({
    title,
    lessons: lessons.map((lesson) => lesson.slug),
    message: "lastOfPart" as const,
    shownIn: plansWithout(plans, slug).join(" "),
  }));
  const planned = plans.flatMap(({ id, kind, units }) =>
    units.map((unit) => ({
      ...unit,
      message: kind === "path" ? ("lastOfPath" as const) : ("lastOfWeek" as const),
      shownIn: id,
    })),
  );
  const practiced = course.parts.flatMap(({ lessons }) => lessons.filter(hasPractice));
  return [...parts, ...planned].filter(
    ({ lessons }) => lessons.at(-1) === slug && practiced.some((lesson) => lessons.includes(lesson.slug)),
  );
}

/** The end of a lesson links to its written problems, and the end of a part, week, path or short version to its review. */
export function PracticeLinks({
  course,
  lesson,
}: {
  readonly course: ReadCourse;
  readonly lesson: LessonIR;
}) {
  const t = messagesOf(siteMessages, course.translation);
  const problems = writtenProblemsOf(course).filter(({ lessons }) => lessons.includes(lesson.slug));
  const units = unitsEndingWith(course, lesson);
  const subjects = summarizedBy(course, lesson);
  const isForAll = problems.length > 0 || subjects.length > 0;
  if (!isForAll && units.length === 0) return null;
  const plans = isForAll ? undefined : units.map(({ shownIn }) => shownIn).join(" ");
  return (
    <nav className="practice-links" {...t.mark()} {...t.label("practice")} data-plans={plans}>
      {problems.length > 0 && (
        <p>
          {t.node("onPaper", { count: problems.length })}{" "}
          {problems.map(({ number, anchor }, place) => (
            <Fragment key={number}>
              {place > 0 && ", "}
              <a href={address(`/syllabus/#${anchor}`)}>{t.node("problem", { number })}</a>
            </Fragment>
          ))}
          .
        </p>
      )}
      {subjects.length > 0 && (
        <p>{t.rich("tryQuestions", linkTo(`/review/?lessons=${subjects.join(",")}`))}</p>
      )}
      {units.map(({ title, lessons, message, shownIn }) => (
        <p key={shownIn} data-plans={shownIn}>
          {t.node(message)}{" "}
          {t.rich("reviewUnit", linkTo(`/review/?lessons=${lessons.join(",")}`), {
            title: <span {...inLanguage(course.language)}>{title}</span>,
          })}
        </p>
      ))}
    </nav>
  );
}
