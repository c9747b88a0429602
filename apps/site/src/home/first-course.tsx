import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import type { ReadCourse, ReadPart } from "../content.ts";
import { inLanguage } from "../language.ts";
import { entriesFor } from "../list-entries.ts";
import { duration, studyTime } from "../study-time.ts";
import { LessonEntry } from "./lesson-entry.tsx";

type Props = { readonly course: ReadCourse; readonly part: ReadPart };

/** A first part that is a course of its own, as a row of numbered lessons. Labs are optional, so the row leaves them out. */
export function FirstCourse({ course, part: { anchor, title, summary, lessons } }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const entries = entriesFor(course, lessons).filter(({ listed }) => !listed.isLab);
  return (
    <section className="first-course" id={anchor} {...inLanguage(course.language)}>
      <header>
        <h2>{title}</h2>
        <span className="minutes">
          {t.node("pathTime", { count: lessons.length, time: duration(studyTime(lessons)) })}
        </span>
        <p>{summary}</p>
      </header>
      <ol>
        {entries.map((entry) => (
          <LessonEntry key={entry.listed.slug} entry={entry} />
        ))}
      </ol>
    </section>
  );
}
