import { messagesOf } from "@lightcone/components/messages";
import { siteMessages } from "@lightcone/base";
import { Needs, Objectives, PresentButton, Shortcuts } from "@lightcone/components";
import type { LessonIR } from "@lightcone/mdx";
import { address } from "./address.ts";
import type { ReadCourse } from "./content.ts";
import { inLanguage } from "./language.ts";
import { lessonPath } from "./pages.ts";
import { LessonTime, LessonTimeParts } from "./time-notes.tsx";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

type Props = { readonly course: ReadCourse; readonly part: string; readonly lesson: LessonIR };

/** The title, the summary and one line of place and time, which unfolds to everything else about the lesson. */
export function LessonHead({ course, part, lesson }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const { title, summary, cells, language } = lesson;
  const lessons = course.parts.flatMap((each) => each.lessons);
  const needs = lesson.needs.flatMap((needed) => lessons.find((each) => each.slug === needed) ?? []);
  const inPart = course.parts.find((each) => each.lessons.includes(lesson))!.lessons;
  const place = { number: inPart.indexOf(lesson) + 1, total: inPart.length };
  return (
    <header className="lesson-head">
      <p className="part for-slides" lang={course.language}>
        {part}
      </p>
      <h1 id={lesson.titleId}>{title}</h1>
      {summary !== "" && <p className="summary">{summary}</p>}
      <div className="facts" {...t.mark()}>
        <details>
          <summary>
            {lesson.draft && <strong>{t.node("draft")} · </strong>}
            {place.total > 1 && <span className="place-in-part">{t.node("lessonInPath", place)} · </span>}
            <LessonTime lesson={lesson} translation={course.translation} /> ·{" "}
            <span className="unfold">{t.node("overview")}</span>
          </summary>
          <div className="overview" {...inLanguage(language)}>
            <LessonObjectives lesson={lesson} />
            {needs.length > 0 && (
              <Needs
                translation={lesson.translation}
                lessons={needs.map((needed) => ({
                  title: needed.title,
                  language: needed.language,
                  address: address(lessonPath(needed.slug)),
                }))}
              />
            )}
            <p className="place" {...t.mark()}>
              {t.node(cells.length > 0 ? "placeAndCells" : "place", {
                part: <span {...inLanguage(course.language)}>{part}</span>,
                count: cells.length,
              })}{" "}
              <LessonTimeParts lesson={lesson} translation={course.translation} />
            </p>
          </div>
        </details>
        <ErrorBoundary>
          <Shortcuts />
          <PresentButton />
        </ErrorBoundary>
      </div>
    </header>
  );
}

export function LessonObjectives({ lesson: { objectives, translation } }: { readonly lesson: LessonIR }) {
  if (objectives.length === 0) return null;
  return (
    <Objectives translation={translation}>
      <ul>
        {objectives.map((objective) => (
          <li key={objective}>{objective}</li>
        ))}
      </ul>
    </Objectives>
  );
}
