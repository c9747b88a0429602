/** The name and the height of each embed, for the menus of a lesson and for the oEmbed files. */
import type { CellResult } from "@lightcone/components";
import type { LessonCell, LessonIR, Position } from "@lightcone/mdx";
import { gamesOf } from "../ending/tasks.ts";
import { estimatedHeight } from "./estimated-height.ts";
import { withDescendants } from "./task.ts";

/** The cells and exercises in the order of the text. A cell without a title is named by its goal, its section or its lesson. */
export function describeEmbeds(lesson: LessonIR, results: ReadonlyMap<string, CellResult>) {
  const games = gamesOf(lesson, results);
  const counts = new Map<string, number>();

  function nameUntitled(cell: LessonCell): string {
    const name = games.find(({ id }) => id === cell.id)?.title ?? findSection(lesson, cell) ?? lesson.title;
    if (results.get(cell.id)?.outputs.length === 0) return name; // readers count only the figures
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return count === 1 ? name : `${name} (${count})`;
  }

  const cells = lesson.cells.map((cell) => ({ ...cell, title: cell.title ?? nameUntitled(cell) }));
  return [...cells, ...lesson.exercises]
    .sort((a, b) => a.position.line - b.position.line)
    .map(({ id, title }) => ({ id, title, height: estimatedHeight(lesson, id, results) }));
}

/** The last heading before a cell. It may be in a shared part, whose lines have their own numbers. */
function findSection({ tree, headings }: LessonIR, cell: LessonCell): string | undefined {
  let section: string | undefined;
  for (const node of (tree?.children ?? []).flatMap(withDescendants)) {
    const start = node.position?.start as Position | undefined;
    if (start !== undefined && start.file === undefined && start.line >= cell.position.line) break;
    if (node.type !== "heading") continue;
    section = headings.find(({ id }) => id === node.data?.hProperties?.["id"])?.text ?? section;
  }
  return section;
}
