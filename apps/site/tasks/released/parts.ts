/** The ids and names that links and saved work use. The lists of the releases and their tests both read lessons with these functions. */
import type { LessonIR } from "@lightcone/lessons";
import { cutCellsOf } from "@lightcone/lessons/successors";
import { parseCell } from "@lightcone/notebook";

/** The ids of a lesson's parts, by their kind. */
export function partsOf(lesson: LessonIR): Record<string, readonly string[]> {
  const { headings, formerAnchors, anchors = [], cells, exercises, questions, drills = [], inputs } = lesson;
  const ids = (parts: readonly { readonly id: string }[]) => parts.map(({ id }) => id);
  return {
    headings: [...ids(headings), ...anchors, ...Object.keys(formerAnchors)],
    cells: [...ids(cells), ...cutCellsOf(lesson)],
    exercises: ids(exercises),
    questions: [
      ...ids(questions),
      ...Object.keys(formerAnchors).flatMap((anchor) => /^question-(.+)/.exec(anchor)?.[1] ?? []),
    ],
    drills: ids(drills),
    inputs: inputs.map(({ name }) => name),
  };
}

/** The names in a piece of code. `id` is null if readers cannot edit the code. */
type Names = { readonly id: string | null; readonly defines: string[]; readonly uses: string[] };

/** The names that each input, cell, solution and test of a lesson defines and uses. */
export const namesIn = ({ inputs, cells, exercises }: LessonIR): Names[] => [
  ...inputs.map(({ name }) => ({ id: null, defines: [name], uses: [] })),
  ...cells.map(({ id, source }) => readNames(id, source)),
  ...exercises.flatMap(({ id, solution, test }) => [
    readNames(id, solution.text),
    { ...readNames(id, test.text), id: null, defines: [] },
  ]),
];

/** One line for each cell, solution and starter, because a saved edit may resemble any of them: "id: defined names <- names of other cells". */
export function nameLines(lesson: LessonIR): string[] {
  const pieces = namesIn(lesson);
  const starters = lesson.exercises.map(({ id, start }) => readNames(id, start.text));
  const shared = new Set(pieces.flatMap(({ defines }) => defines));
  const sorted = (names: readonly string[]) => [...new Set(names)].sort();
  return [...pieces, ...starters]
    .filter(({ id }) => id !== null)
    .map(({ id, defines, uses }) =>
      [`${id}:`, ...sorted(defines), "<-", ...sorted(uses.filter((name) => shared.has(name)))].join(" "),
    );
}

function readNames(id: string, source: string): Names {
  const parsed = parseCell(source);
  if (!parsed.ok)
    throw new Error(`The code of \`${id}\` has a syntax error. Run \`lightcone check\` to find it.`);
  const { declares, references } = parsed.cell;
  return { id, defines: declares.map(({ name }) => name), uses: references.map(({ name }) => name) };
}

/** The lists have thousands of ids, so one string holds all of a kind. */
export const wordsIn = (text = ""): string[] => text.match(/\S+/g) ?? [];
