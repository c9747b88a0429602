import { visit } from "unist-util-visit";
import { findSuccessors } from "./course.ts";
import type { Course, LessonIR, LessonLink, LessonProblem } from "./ir.ts";
import { didYouMean } from "./nearest.ts";
import { anchorsOf } from "./successors.ts";
import type { Tree } from "./tree.ts";

/** The links in a text that lead to lessons: `[TCP](/lessons/tcp/)`. */
export function readLinks(tree: Tree): readonly LessonLink[] {
  const links: LessonLink[] = [];
  visit(tree, "link", ({ url, position }) => {
    const [, slug, anchor] = /^\/lessons\/([^/#?]+)[^#]*(?:#(.+))?$/.exec(url) ?? [];
    if (slug === undefined || position === undefined) return; // an address without brackets may have no position
    const { line, column } = position.start;
    links.push({ slug, ...(anchor === undefined ? {} : { anchor }), position: { line, column } });
  });
  return links;
}

/** Links to lessons that do not exist. `slugs` are all lessons of the course. */
export function linkProblems(
  lessons: readonly Pick<LessonIR, "slug" | "file" | "links">[],
  slugs: readonly string[] = lessons.map(({ slug }) => slug),
): LessonProblem[] {
  return lessons.flatMap(({ file, links }) =>
    links
      .filter(({ slug }) => !slugs.includes(slug))
      .map(({ slug, position }) => ({
        file,
        ...position,
        message: `this link leads to a lesson \`${slug}\`, which does not exist`,
        hint: `${didYouMean(slug, slugs)}Write \`/lessons/SLUG/\`, with a slug of course.json.`,
      })),
  );
}

/** Links to parts of other lessons that do not exist. A part may have moved to a lesson that was split off. */
export function anchorProblems(
  course: Course,
  lessons: readonly LessonIR[],
  linking: readonly Pick<LessonIR, "file" | "links">[] = lessons,
): LessonProblem[] {
  return linking.flatMap(({ file, links }) =>
    links.flatMap(({ slug, anchor, position }) => {
      const slugs = findSuccessors(course, slug).map((text) => text.slug);
      const targets = lessons.filter((lesson) => slugs.includes(lesson.slug));
      if (anchor === undefined || targets.length < slugs.length || targets.length === 0) return [];
      const anchors = [...targets.flatMap(anchorsOf), "references"];
      if (anchors.includes(decodeURI(anchor))) return [];
      const hint = `${didYouMean(anchor, anchors)}The anchor of a heading is its text in lower case, with hyphens for spaces.`;
      return [{ file, ...position, message: `the lesson \`${slug}\` has no anchor \`${anchor}\``, hint }];
    }),
  );
}
