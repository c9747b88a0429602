import { type LessonIR, neighbors } from "@lightcone/lessons";
import { LessonProgress, Needs, PresentButton, Shortcuts } from "@lightcone/components";
import "katex/dist/katex.min.css";
import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { address } from "../../../src/address.ts";
import { courseFor, type ReadCourse } from "../../../src/content.ts";
import { Frame } from "../../../src/frame.tsx";
import { referencesHeading } from "../../../src/lesson-references.tsx";
import { formerLessons, formerSlugs, movedLesson, MovedParts } from "../../../src/moved.tsx";
import { LessonText } from "../../../src/lesson-text.tsx";
import { LessonContents } from "../../../src/lesson-contents.tsx";
import { previewImages } from "../../../src/origin.ts";
import { inLanguage } from "../../../src/language.ts";

type Props = { params: Promise<{ slug: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const all = await courseFor(`/lessons/${(await params).slug}/`);
  const { slug } = await params;
  const moved = movedLesson(all, slug);
  if (moved !== null)
    return { title: moved.lesson.title, robots: { index: false }, alternates: { canonical: moved.address } };
  const { lesson } = find(all, slug);
  const { title, summary: description } = lesson;
  const images = previewImages(lesson.slug, title);
  return { title, description, openGraph: { type: "article", title, description, images } };
}

export default async function LessonPage({ params }: Props) {
  const all = await courseFor(`/lessons/${(await params).slug}/`);
  const moved = movedLesson(all, (await params).slug);
  if (moved !== null) return <MovedLesson {...moved} />;
  const { part, lesson } = find(all, (await params).slug);
  const { title, slug, summary, readingMinutes, cells, headings, needs, mentions, exercises } = lesson;
  const references = referencesHeading(mentions);
  const former = formerSlugs(all, lesson);
  return (
    <Frame path={`/lessons/${slug}/`} title={title}>
      <MovedParts course={all} slug={slug} />
      <article className="lesson" {...inLanguage(lesson.language)}>
        <header className="lesson-head">
          <p className="part" lang={all.language}>
            {part}
          </p>
          <h1 id={lesson.titleId}>{title}</h1>
          {summary !== "" && <p className="summary">{summary}</p>}
          <p className="facts" lang="en" dir="ltr">
            {lesson.draft && <strong>Draft, not in the build · </strong>}
            {readingMinutes} min read
            {cells.length > 0 && ` · ${cells.length} live ${cells.length === 1 ? "cell" : "cells"}`}
            {exercises.length > 0 && (
              <>
                {" · "}
                <LessonProgress lesson={slug} former={former} exercises={exercises.map(({ id }) => id)} />
              </>
            )}
            {"\u2003"}
            <PresentButton />
            {"\u2003"}
            <Shortcuts />
          </p>
          {needs.length > 0 && (
            <Needs
              lessons={needs.map((needed) => ({
                title: find(all, needed).lesson.title,
                language: find(all, needed).lesson.language,
                address: address(`/lessons/${needed}/`),
              }))}
            />
          )}
        </header>
        <LessonContents
          slug={slug}
          former={former}
          headings={references ? [...headings, references] : headings}
          exercises={bySection(exercises)}
        />
        <LessonText lesson={lesson} data={all.data} course={all.title} former={formerLessons(all, lesson)} />
        <Neighbors course={all} slug={slug} />
      </article>
    </Frame>
  );
}

/** The page at an address that a lesson had earlier. The link and the refresh are for browsers without scripts. */
function MovedLesson({ lesson, address, script }: NonNullable<ReturnType<typeof movedLesson>>) {
  return (
    <Frame path={`/lessons/${lesson.slug}/`} title={lesson.title}>
      {script}
      <noscript>
        <meta httpEquiv="refresh" content={`0; url=${address}`} />
      </noscript>
      <div className="plain">
        <h1>This lesson has moved</h1>
        <p>
          Its new address is <a href={address}>{lesson.title}</a>.
        </p>
      </div>
    </Frame>
  );
}

/** The ids of the exercises in each section, by the id of its heading. */
function bySection(exercises: LessonIR["exercises"]): Record<string, string[]> {
  const found: Record<string, string[]> = {};
  for (const { id, section } of exercises) if (section !== null) (found[section] ??= []).push(id);
  return found;
}

function Neighbors({ course, slug }: { course: ReadCourse; slug: string }) {
  const { previous, next } = neighbors(course, slug);
  if (!previous && !next) return null;
  return (
    <nav className="neighbors" lang="en" aria-label="Previous and next lesson">
      {previous && (
        <a rel="prev" href={address(`/lessons/${previous.slug}/`)}>
          <span>Previous</span>
          <strong {...inLanguage(previous.language)}>{previous.title}</strong>
        </a>
      )}
      {next && (
        <a rel="next" href={address(`/lessons/${next.slug}/`)}>
          <span>Next</span>
          <strong {...inLanguage(next.language)}>{next.title}</strong>
        </a>
      )}
      {next && <script type="speculationrules" dangerouslySetInnerHTML={{ __html: prepareNext }} />}
    </nav>
  );
}

/** Lets the browser prepare the next lesson when the reader is about to follow its link. */
const prepareNext = JSON.stringify({
  prerender: [{ where: { selector_matches: "a[rel=next]" }, eagerness: "moderate" }],
});

function find({ parts }: ReadCourse, slug: string): { part: string; lesson: LessonIR } {
  for (const { title, lessons } of parts)
    for (const lesson of lessons) if (lesson.slug === slug) return { part: title, lesson };
  return notFound();
}
