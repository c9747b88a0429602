/** The marks of games whose cell was replaced, or whose repair has become an exercise. */
import type { ReplacedGames } from "@lightcone/lessons/successors";
import { achievementId, achievementOf } from "./game-progress.ts";
import type { WorkStore } from "./keeper.ts";
import { keyOf, type Change, type Done } from "./work.ts";

/** Every page of a site knows the replaced games of all lessons, because every page may count or import their marks. */
export const replacedGamesOfCourse = (): ReplacedGames =>
  JSON.parse(globalThis.document?.documentElement.dataset["replacedGames"] ?? "{}") as ReplacedGames;

const entryOf = <Value>(table: Readonly<Record<string, Value>>, key: string) =>
  Object.hasOwn(table, key) ? table[key] : undefined;

/**
 * A row of the progress under today's id. It loses its receipt on the way: the moves of a win may have other names in the new
 * game, and only the test of an exercise can prove that an answer is right.
 */
function presentMark(row: Done, replaced: ReplacedGames): Done {
  const mark = achievementOf(row.id);
  if (mark === null) return row;
  const { achievement, variant } = mark;
  const { cells = {}, exercises = {} } = entryOf(replaced, row.lesson) ?? {};
  // A cell that has become an exercise has left its game to the scene of that exercise.
  const scene = Object.keys(exercises).find((each) => exercises[each] === mark.cell);
  const cell = entryOf(cells, mark.cell) ?? scene ?? mark.cell;
  const exercise = achievement === "repaired" ? entryOf(exercises, cell) : undefined;
  const id = exercise ?? achievementId(achievement, cell, variant);
  return id === row.id ? row : { ...row, id, receipt: null };
}

/** The rows under today's ids. A row that has its id already takes precedence. */
export function presentMarks(progress: readonly Done[], replaced: ReplacedGames): Done[] {
  const nameOf = (row: Done) => JSON.stringify(keyOf(row));
  const rows = new Map(progress.map((row) => [nameOf(row), row]));
  for (const row of progress) {
    const present = presentMark(row, replaced);
    if (present === row) continue;
    rows.delete(nameOf(row));
    if (!rows.has(nameOf(present))) rows.set(nameOf(present), present);
  }
  return [...rows.values()];
}

/** A store whose readers see only today's ids. It renames the stored rows too, because a deleted mark would otherwise come back. */
export const withPresentMarks = (store: WorkStore, replaced: () => ReplacedGames): WorkStore => ({
  ...store,
  async read(lesson) {
    const work = await store.read(lesson);
    const progress = presentMarks(work.progress, replaced());
    const moves = [
      ...without(progress, work.progress).map((put): Change => ({ kind: "progress", put })),
      ...without(work.progress, progress).map((remove): Change => ({ kind: "progress", remove })),
    ];
    // If the store refuses, the next reading tries again.
    if (moves.length > 0) store.write(moves).catch(() => {});
    return { ...work, progress };
  },
});

function without(rows: readonly Done[], others: readonly Done[]): Done[] {
  const excluded = new Set(others);
  return rows.filter((row) => !excluded.has(row));
}
