/** Code that depends on a mistake is neither checked nor run, because its own messages would only repeat that mistake. */
import type { LessonExercise, LessonIR } from "@lightcone/mdx";
import { type Notebook, parseCell, type Reference } from "@lightcone/cells";
import { toTestId } from "@lightcone/cells/exercises";
import { variantsOf } from "../exercises/answer-problem.ts";
import { importsAny } from "../execute/with-modules.ts";

export type BlockedCode = ReturnType<typeof trackBlockedCode>;

/** At first, only the code that imports a broken module is blocked. An id belongs to an input, a cell or a solution. */
export function trackBlockedCode({ cells, findDefiners }: Notebook, brokenModules: readonly string[] = []) {
  const blocked = new Set<string>();
  const lostNames = new Set<string>();
  const declared = new Set(cells.flatMap(({ shares }) => shares.map(({ name }) => name)));

  /** The source sees the names that the cell or the test `user` sees. */
  function affects(source: string, user = ""): boolean {
    if (importsAny(source, brokenModules)) return true;
    const parsed = lostNames.size === 0 ? null : parseCell(source);
    return parsed?.ok === true && parsed.cell.references.some((use) => isLost(user, use));
  }

  /** A repeated name is lost only for the code that means a blocked definition. */
  function isLost(user: string, use: Reference): boolean {
    const definers = findDefiners(user, use);
    return lostNames.has(use.name) && (definers.length === 0 || definers.some((id) => blocked.has(id)));
  }

  /** A cell that cannot be parsed may define any of its words that has no other definition. */
  const guessNames = (source: string) =>
    (source.match(/[\p{ID_Continue}$]+/gu) ?? []).filter(
      (word) => !declared.has(word) && !(word in globalThis) && word !== "show",
    );

  /** Blocks these cells, and all that use their names. */
  function add(ids: readonly string[]): void {
    const added = cells.filter(
      ({ id, source }) => !blocked.has(id) && (ids.includes(id) || affects(source, id)),
    );
    for (const { id, source, parsed, shares } of added) {
      blocked.add(id);
      for (const name of parsed.ok ? shares.map((each) => each.name) : guessNames(source))
        lostNames.add(name);
    }
    if (added.length > 0) add([]);
  }

  const isJudgeable = (exercise: LessonExercise) =>
    ![exercise.id, exercise.scene].some((id) => id !== undefined && blocked.has(id)) &&
    !sourcesOf(exercise).some(({ text }) => affects(text, toTestId(exercise.id)));

  add([]);
  return {
    add,
    has: (id: string) => blocked.has(id),
    affects,
    /** The lesson without its blocked parts. */
    soundPart: (lesson: LessonIR): LessonIR => ({
      ...lesson,
      cells: lesson.cells.filter(({ id }) => !blocked.has(id)),
      exercises: lesson.exercises.filter(isJudgeable),
      drills: (lesson.drills ?? []).filter(({ source }) => !importsAny(source, brokenModules)),
    }),
  };
}

/** The files of an exercise. */
export const sourcesOf = (exercise: LessonExercise) => [
  ...variantsOf(exercise),
  ...(exercise.scene ? [] : [exercise.test]),
  ...(exercise.finalTest ? [exercise.finalTest] : []),
];
