/** Old addresses of lessons that were renamed or split. */
import { formerLessonsOf, type LessonIR, movedAnchors } from "@lightcone/mdx";
import { address } from "./address.ts";
import type { ReadCourse } from "./content.ts";
import { FollowAnchor, type Move, type Target } from "./moved-page.tsx";

const addressOf = ({ slug }: Pick<LessonIR, "slug">) => address(`/lessons/${slug}/`);

/**
 * The successors of a slug that have a page of their own: the text of the home page has none. Empty if the slug never belonged to
 * another lesson.
 */
const successorsOf = ({ successors, opening }: ReadCourse, slug: string) =>
  (successors.get(slug) ?? []).filter((lesson) => lesson !== opening);

/** The addresses of lessons that have another one today, for the export. They are not in the sitemap. */
export const movedPages = (course: ReadCourse): readonly `/${string}`[] =>
  [...course.successors.keys()]
    .filter((slug) => {
      const [first] = successorsOf(course, slug);
      return first !== undefined && first.slug !== slug;
    })
    .map((slug) => `/lessons/${slug}/` as const);

/** Leads an address with the anchor of a part that is now in another lesson to that lesson. Nothing for most lessons. */
export function MovedParts({ course, slug }: { readonly course: ReadCourse; readonly slug: string }) {
  const successors = successorsOf(course, slug);
  if (successors.length < 2) return null;
  return <FollowAnchor targets={targetsOf(successors)} otherwise={null} />;
}

/** Where the old address of a renamed lesson leads; null if there was no such lesson. */
export function movedLesson(course: ReadCourse, slug: string): Move | null {
  const successors = successorsOf(course, slug);
  const [lesson] = successors;
  if (lesson === undefined || lesson.slug === slug) return null;
  return { path: `/lessons/${lesson.slug}/`, title: lesson.title, targets: targetsOf(successors) };
}

/** The addresses of the successors other than the first, each with the anchors that have moved there. */
const targetsOf = (successors: readonly LessonIR[]) =>
  Object.entries(movedAnchors(successors)).map(([slug, anchors]): Target => [addressOf({ slug }), anchors]);

/** What the notebook of a lesson needs to find work that was saved under earlier slugs. */
export const formerLessons = (course: ReadCourse, lesson: LessonIR) =>
  formerLessonsOf(lesson, course.successors);

/** The earlier slugs of a lesson. */
export const formerSlugs = (course: ReadCourse, lesson: LessonIR): readonly string[] =>
  formerLessons(course, lesson).map(({ slug }) => slug);
