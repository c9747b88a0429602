/** Every cell and exercise of a lesson has an embed page. So has a cell that was cut, because other sites may still show it. */
import { embedPath } from "@lightcone/components/embed/linking";
import type { LessonIR } from "@lightcone/mdx";
import { cutCellsOf, replacedCellsOf } from "@lightcone/mdx/successors";
import type { ReadCourse } from "../content.ts";

type Lessons = Pick<ReadCourse, "parts" | "successors">;

/** A cell or an exercise, with the path of its embed page. A cell without a title has that of its lesson. */
export type Embed = {
  readonly lesson: LessonIR;
  readonly id: string;
  readonly title: string;
  readonly path: `/${string}`;
};

const lessonsOf = ({ parts }: Lessons) => parts.flatMap(({ lessons }) => lessons);

function embedsIn(lesson: LessonIR): readonly Embed[] {
  const replaced = replacedCellsOf(lesson);
  const cut = cutCellsOf(lesson).filter((id) => !Object.hasOwn(replaced, id));
  return [...lesson.cells, ...lesson.exercises, ...cut.map((id) => ({ id, title: null }))].map(
    ({ id, title }) => ({ lesson, id, title: title ?? lesson.title, path: embedPath(lesson.slug, id) }),
  );
}

/** The earlier ids of an exercise, or those of the cells that a cell has replaced. */
const formerIdsOf = ({ lesson, id }: Embed): readonly string[] =>
  lesson.exercises.find((exercise) => exercise.id === id)?.formerIds ??
  Object.entries(replacedCellsOf(lesson)).flatMap(([former, cell]) => (cell === id ? [former] : []));

/** The embed at an address; undefined if there is none. */
export function findEmbed(course: Lessons, slug: string, id: string): Embed | undefined {
  const lesson = lessonsOf(course).find((each) => each.slug === slug);
  return lesson && embedsIn(lesson).find((embed) => embed.id === id);
}

/** The embeds of renamed lessons, renamed exercises and replaced cells, by their earlier paths. Other sites may still have these. */
export function movedEmbeds(course: Lessons): ReadonlyMap<string, Embed> {
  const lessons = lessonsOf(course);
  const current = new Set<string>(lessons.flatMap(embedsIn).map(({ path }) => path));
  const moved = new Map<string, Embed>();
  for (const embed of lessons.flatMap(embedsIn)) {
    const { lesson, id } = embed;
    const slugs = [...course.successors].flatMap(([slug, heirs]) => (heirs.includes(lesson) ? [slug] : []));
    const ids = [id, ...formerIdsOf(embed)];
    for (const path of [lesson.slug, ...slugs].flatMap((slug) => ids.map((each) => embedPath(slug, each))))
      if (!current.has(path) && !moved.has(path)) moved.set(path, embed);
  }
  return moved;
}

/** The addresses of the embed pages, of the documents at their earlier addresses, and of the oEmbed files beside both. */
export function embedAddresses(course: Lessons): { pages: readonly string[]; files: readonly string[] } {
  const paths = lessonsOf(course)
    .flatMap(embedsIn)
    .map(({ path }) => path);
  const earlier = [...movedEmbeds(course).keys()];
  return {
    pages: ["/embed/notebook/", ...paths],
    files: [
      ...[...paths, ...earlier].map((path) => `${path}oembed.json`),
      ...earlier.map((path) => `${path}index.html`),
    ],
  };
}
