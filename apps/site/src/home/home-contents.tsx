import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import type { ReadCourse, ReadPart } from "../content.ts";
import { inLanguage } from "../language.ts";
import { entriesFor } from "../list-entries.ts";
import { TotalProgress } from "../returning/returning.tsx";
import { TimeRule } from "../time-notes.tsx";
import { LessonEntry } from "./lesson-entry.tsx";
import { PartPicture } from "./part-picture.tsx";
import { PartProgress } from "./part-progress.tsx";
import { waysIn } from "./ways-in.ts";

/** The parts that the first screen does not show. Each unfolds to its lessons and labs. */
export function HomeContents({ course }: { readonly course: ReadCourse }) {
  const t = messagesOf(siteMessages, course.translation);
  const { firstCourse, otherParts, foldsParts } = waysIn(course);
  if (firstCourse && otherParts.length === 0) return null;
  return (
    <section className="home-contents" id="contents" aria-labelledby="contents-title">
      <header>
        <h2 id="contents-title">{t.node("contents")}</h2>
        {firstCourse && (
          <p>
            {t.rich(
              "afterFirstCourse",
              (text) => (
                <a href={`#${firstCourse.anchor}`}>{text}</a>
              ),
              { title: firstCourse.title },
            )}
          </p>
        )}
      </header>
      {otherParts.map((part) => (
        <Part key={part.anchor} course={course} part={part} isOpen={!foldsParts} />
      ))}
      <TotalProgress />
      <p className="time-rule">
        <TimeRule lessons={course.parts.flatMap(({ lessons }) => lessons)} translation={course.translation} />
      </p>
    </section>
  );
}

type PartProps = { readonly course: ReadCourse; readonly part: ReadPart; readonly isOpen: boolean };

function Part({ course, part: { anchor, title, summary, picture, lessons }, isOpen }: PartProps) {
  const t = messagesOf(siteMessages, course.translation);
  const entries = entriesFor(course, lessons);
  return (
    // The reader or the address can unfold a part before React starts.
    <details
      className="home-part home-fold"
      id={anchor}
      open={isOpen}
      suppressHydrationWarning
      {...inLanguage(course.language)}
    >
      <summary>
        {picture !== undefined && <PartPicture picture={course.theme.partPictures.get(picture)} />}
        <h3>{title}</h3>
        <span className="about">{summary}</span>
        <span className="minutes">
          {t.node("lessonCount", { count: lessons.length })}
          <PartProgress entries={entries.map(({ listed }) => listed)} />
        </span>
      </summary>
      <ol>
        {entries.map((entry) => (
          <LessonEntry key={entry.listed.slug} entry={entry} />
        ))}
      </ol>
    </details>
  );
}
