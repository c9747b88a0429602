import type { LessonIR } from "@lightcone/mdx";
import "katex/dist/katex.min.css";
import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { address } from "../../../src/address.ts";
import { courseFor, type ReadCourse } from "../../../src/content.ts";
import { ContentsButton } from "../../../src/contents/contents-menu.tsx";
import { CourseContents } from "../../../src/contents/course-contents.tsx";
import { ExtrasEnding, ExtrasStart } from "../../../src/ending/extras-frame.tsx";
import { LessonEnding, omitsNextLesson } from "../../../src/ending/lesson-ending.tsx";
import { Frame } from "../../../src/frame.tsx";
import { endsWithReferences, referencesHeading } from "../../../src/lesson-references.tsx";
import { formerLessons, movedLesson, MovedParts } from "../../../src/moved.tsx";
import { movedMetadata, MovedPage } from "../../../src/moved-page.tsx";
import { LessonText } from "../../../src/lesson-text.tsx";
import { LessonHead } from "../../../src/lesson-head.tsx";
import { outlineOf } from "../../../src/list-entries.ts";
import { previewImages } from "../../../src/origin.ts";
import { PracticeLinks } from "../../../src/review/practice-links.tsx";
import { inLanguage } from "../../../src/language.ts";
import { LessonNeighbors } from "../../../src/plans/neighbors.tsx";
import { pathsThrough } from "../../../src/plans/orders.ts";
import { plansOf } from "../../../src/plans/plans.ts";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

type Props = { params: Promise<{ slug: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const all = await courseFor(`/lessons/${(await params).slug}/`);
  const { slug } = await params;
  const moved = movedLesson(all, slug);
  if (moved !== null) return movedMetadata(moved);
  const { lesson } = find(all, slug);
  const { title, summary: description } = lesson;
  const images = previewImages(lesson.slug, title);
  return { title, description, openGraph: { type: "article", title, description, images } };
}

export default async function LessonPage({ params }: Props) {
  const all = await courseFor(`/lessons/${(await params).slug}/`);
  const moved = movedLesson(all, (await params).slug);
  if (moved !== null) return <MovedPage kind="lesson" {...moved} translation={all.translation} />;
  const { part, lesson } = find(all, (await params).slug);
  const { title, slug, headings, mentions, extras } = lesson;
  const ending = <LessonEnding course={all} lesson={lesson} />;
  const references = referencesHeading(mentions, headings, lesson.translation);
  return (
    <Frame path={`/lessons/${slug}/`} title={title} hasContents menu={<ContentsButton />}>
      <MovedParts course={all} slug={slug} />
      <article className="lesson" {...inLanguage(lesson.language)}>
        <LessonHead course={all} part={part} lesson={lesson} />
        <ErrorBoundary>
          <CourseContents
            parts={outlineOf(all)}
            {...pathsThrough(plansOf(all), slug)}
            language={all.language}
            slug={slug}
            headings={references ? [...headings, references] : headings}
            extras={extraSections(lesson)}
            exercises={bySection(lesson)}
            mapAddress={address("/map/")}
          />
        </ErrorBoundary>
        <LessonText
          lesson={lesson}
          data={all.data}
          course={all.title}
          former={formerLessons(all, lesson)}
          ending={extras ? <ExtrasEnding course={all} lesson={lesson} /> : ending}
          beforeExtras={
            extras && (
              <>
                {ending}
                <ExtrasStart course={all} lesson={lesson} />
              </>
            )
          }
        />
        <PracticeLinks course={all} lesson={lesson} />
        <LessonNeighbors course={all} slug={slug} showsNext={omitsNextLesson(all, slug)} />
      </article>
    </Frame>
  );
}

/** The references belong to the whole lesson, even if the author has written their heading. */
function extraSections({ extras, headings, translation }: LessonIR): readonly string[] {
  const sections = extras?.headings ?? [];
  return endsWithReferences(headings, translation) ? sections.slice(0, -1) : sections;
}

/** The ids of the exercises in each section, by the id of its heading. An extra never counts for a section of the lesson itself. */
function bySection({ exercises, extras }: LessonIR): Record<string, string[]> {
  const found: Record<string, string[]> = {};
  for (const { id, section } of exercises) {
    if (section === null) continue;
    const isOnSameSide = extras?.exercises.includes(id) === extras?.headings.includes(section);
    if (isOnSameSide) found[section] = [...(found[section] ?? []), id];
  }
  return found;
}

function find({ parts }: ReadCourse, slug: string): { part: string; lesson: LessonIR } {
  for (const { title, lessons } of parts)
    for (const lesson of lessons) if (lesson.slug === slug) return { part: title, lesson };
  return notFound();
}
