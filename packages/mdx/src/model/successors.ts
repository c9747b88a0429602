/** Where the parts of a renamed or split lesson are today. All functions are pure. */
import { escapeId } from "@lightcone/base";
import { parseCell } from "@lightcone/cells";
import { toInputId } from "@lightcone/cells/inputs";
import { findSuccessors, textsOf } from "./contents.ts";
import type { Course, LessonCell, LessonIR } from "./ir.ts";

/** The parts of a lesson that links and saved work refer to. */
type Parts = Pick<
  LessonIR,
  "slug" | "headings" | "formerAnchors" | "cells" | "exercises" | "questions" | "inputs"
> &
  Partial<Pick<LessonIR, "mentions" | "anchors" | "drills">>;

/**
 * For each slug that a lesson had earlier, the slugs of the lessons that may have its parts today, in the order of the
 * course. The lesson that still has the slug comes first.
 */
export function successorsIn(course: Course): ReadonlyMap<string, readonly string[]> {
  const former = new Set(textsOf(course).flatMap(({ formerSlugs = [] }) => formerSlugs));
  return new Map([...former].map((slug) => [slug, findSuccessors(course, slug).map((text) => text.slug)]));
}

/** The anchors of all parts in a lesson's page: those of the headings, also earlier ones, of cited works, and of what readers can use. */
export const anchorsOf = ({
  headings,
  formerAnchors,
  cells,
  exercises,
  questions,
  drills = [],
  mentions = [],
  anchors = [],
}: Omit<Parts, "slug" | "inputs">): readonly string[] => [
  ...headings.map(({ id }) => id),
  ...anchors,
  ...Object.keys(formerAnchors),
  ...[...cells, ...exercises].map(({ id }) => `cell-${id}`),
  ...exercises.map(({ id }) => `exercise-${id}`),
  ...questions.map(({ id }) => `question-${id}`),
  ...drills.map(({ id }) => `drill-${id}`),
  ...new Set(
    mentions.filter(({ element }) => element === "Cite").map(({ id }) => `reference-${escapeId(id)}`),
  ),
];

/** The id in the anchor of a cell; undefined for any other anchor. */
export const cellOfAnchor = (anchor: string): string | undefined => /^cell-(.+)/.exec(anchor)?.[1];

/** The ids of the cells that the lesson no longer has. `formerAnchors` leads their addresses to a heading or to another cell. */
export const cutCellsOf = ({ formerAnchors }: Pick<Parts, "formerAnchors">): readonly string[] =>
  Object.keys(formerAnchors).flatMap((anchor) => cellOfAnchor(anchor) ?? []);

/** For each cut cell that another cell has replaced, the id of that cell. It takes over everything except the saved edits. */
export function replacedCellsOf({
  formerAnchors,
  cells,
}: Pick<Parts, "formerAnchors" | "cells">): Readonly<Record<string, string>> {
  const pairs = Object.entries(formerAnchors).flatMap(([former, anchor]) => {
    const cut = cellOfAnchor(former);
    const cell = cells.find(({ id }) => id === cellOfAnchor(anchor));
    return cut === undefined || cell === undefined ? [] : [[cut, cell.id] as const];
  });
  return Object.fromEntries(pairs);
}

/** What has become of the games of a course, by the slug under which readers have saved their marks. */
export type ReplacedGames = Readonly<Record<string, Replacements>>;

type Replacements = {
  /** The id of today's cell, by the id of the cell that it has replaced. */
  readonly cells: Readonly<Record<string, string>>;
  /** The id of an exercise, by the id of the scene that it names. That game's repair solves it. */
  readonly exercises: Readonly<Record<string, string>>;
};

/** `successors` has the successors of each former slug. If several of them know a cell, the first one decides. */
export function replacedGamesIn(
  lessons: readonly Parts[],
  successors: ReadonlyMap<string, readonly Parts[]>,
): ReplacedGames {
  const heirs = new Map([...lessons.map((lesson) => [lesson.slug, [lesson]] as const), ...successors]);
  const all = [...heirs].map(([slug, each]) => [slug, replacementsIn(each)] as const);
  return Object.fromEntries(
    all.filter(([, { cells, exercises }]) => Object.keys({ ...cells, ...exercises }).length > 0),
  );
}

function replacementsIn(heirs: readonly Parts[]): Replacements {
  const cells: Record<string, string> = {};
  const exercises: Record<string, string> = {};
  const known = new Set<string>();
  for (const heir of heirs) {
    const replaced = Object.entries(replacedCellsOf(heir)).filter(([cut]) => !known.has(cut));
    for (const [cut, cell] of replaced) {
      cells[cut] = cell;
      known.add(cut);
    }
    for (const { id, scene } of heir.exercises)
      if (scene !== undefined && !known.has(scene)) exercises[scene] = id;
    for (const { id } of heir.cells) known.add(id);
  }
  return { cells, exercises };
}

/** For each slug under which readers may have saved work: the ids of its exercises, by their former ids. */
export type RenamedExercises = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** `successors` has the successors of each former slug. An id that one of them still uses is not renamed. */
export function listRenamedExercises(
  lessons: readonly Parts[],
  successors: ReadonlyMap<string, readonly Parts[]>,
): RenamedExercises {
  const all = new Map([...lessons.map((lesson) => [lesson.slug, [lesson]] as const), ...successors]);
  const entries = [...all].map(([slug, heirs]) => {
    const used = heirs.flatMap((heir) => partIds(heir).edits);
    const renames = heirs
      .flatMap(({ exercises }) => exercises)
      .flatMap(({ id, formerIds }) => formerIds.map((former) => [former, id] as const))
      .filter(([former]) => !used.includes(former));
    return [slug, Object.fromEntries(renames)] as const;
  });
  return Object.fromEntries(entries);
}

/** For the slug of a lesson and for its former ones: the cells and exercises that the other successors of that slug have. */
export function listMovedCells(
  { slug }: Pick<Parts, "slug">,
  successors: ReadonlyMap<string, readonly Parts[]>,
): Readonly<Record<string, readonly string[]>> {
  const entries = [...successors]
    .filter(([, heirs]) => heirs.some((heir) => heir.slug === slug))
    .map(([former, heirs]) => {
      const others = heirs.filter((heir) => heir.slug !== slug);
      return [former, others.flatMap((heir) => partIds(heir).edits)] as const;
    });
  return Object.fromEntries(entries);
}

/** The anchors of a former lesson that are not in its first successor, by the slug of the lesson that has them. */
export function movedAnchors(successors: readonly Parts[]): Readonly<Record<string, readonly string[]>> {
  const [first, ...others] = successors;
  const known = new Set(first === undefined ? [] : anchorsOf(first));
  const moved = others.map((lesson) => {
    const anchors = anchorsOf(lesson).filter((anchor) => !known.has(anchor));
    for (const anchor of anchors) known.add(anchor);
    return [lesson.slug, anchors] as const;
  });
  return Object.fromEntries(moved);
}

/** A lesson whose saved work belongs to another lesson today, as far as that lesson has its parts. */
export type FormerLesson = {
  readonly slug: string;
  /**
   * The ids that other successors have too. Their saved work is copied, and stays where it is; all other work moves.
   * `edits` are cells and exercises, `answers` questions and inputs.
   */
  readonly shared: { readonly edits: readonly string[]; readonly answers: readonly string[] };
  /** The ids that the former lesson uses for other code. Their saved edits are not copied. */
  readonly unrelated?: readonly string[];
};

/** The former lessons of a lesson. `successors` has the successors of each former slug. */
export function formerLessonsOf(
  lesson: Parts,
  successors: ReadonlyMap<string, readonly Parts[]>,
): readonly FormerLesson[] {
  return [...successors]
    .filter(([slug, heirs]) => slug !== lesson.slug && heirs.some((heir) => heir.slug === lesson.slug))
    .map(([slug, heirs]) => {
      const own = partIds(lesson);
      const theirs = heirs.filter((heir) => heir.slug !== lesson.slug).map(partIds);
      const shared = (kind: keyof typeof own) =>
        own[kind].filter((id) => theirs.some((ids) => ids[kind].includes(id)));
      const remaining = heirs.find((heir) => heir.slug === slug)?.cells ?? [];
      const unrelated = lesson.cells
        .filter((cell) => remaining.some((other) => other.id === cell.id && areUnrelated(cell, other)))
        .map(({ id }) => id);
      return {
        slug,
        shared: { edits: shared("edits"), answers: shared("answers") },
        ...(unrelated.length > 0 && { unrelated }),
      };
    });
}

/** Two cells that define entirely different names share their id by chance. An edit of one would break the other's lesson. */
function areUnrelated(one: LessonCell, other: LessonCell): boolean {
  if (one.source === other.source) return false;
  const names = namesIn(one);
  return names.length > 0 && !namesIn(other).some((name) => names.includes(name));
}

function namesIn({ source }: LessonCell): string[] {
  const parsed = parseCell(source);
  return parsed.ok ? parsed.cell.declares.map(({ name }) => name) : [];
}

const partIds = ({ cells, exercises, questions, inputs, drills = [] }: Parts) => ({
  edits: [...cells, ...exercises].map(({ id }) => id),
  answers: [...[...questions, ...drills].map(({ id }) => id), ...inputs.map(({ name }) => toInputId(name))],
});
