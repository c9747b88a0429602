/** Chooses the code of a broken lesson that can be checked without messages that follow from the known mistakes. */
import { parseCell } from "@lightcone/cells";
import { visit } from "unist-util-visit";
import { startOf } from "../diagnostics/problem.ts";
import type { ExerciseFiles } from "../model/exercises.ts";
import type { LessonExercise, LessonIR, LessonProblem } from "../model/ir.ts";
import { type BrokenText, findWords } from "./causes.ts";

/** A cell or an exercise. `source` defines its names, and all of `code` may use others. */
type Piece = { readonly id: string; readonly source: string; readonly code: readonly string[] };

export function soundParts(
  lesson: LessonIR,
  errors: readonly LessonProblem[],
  { text, file, slips }: BrokenText,
  files: ExerciseFiles = {},
): LessonIR {
  const brokenLines = new Set(errors.filter((error) => error.file === file).map(({ line }) => line));
  const taken = new Set<string>();
  const claim = (id: string) => !taken.has(id) && Boolean(taken.add(id));
  const cells = lesson.cells.filter(({ id, position }) => !brokenLines.has(position.line - 1) && claim(id));
  const exercises = lesson.exercises.filter(({ id }) => claim(id));
  const pieces = [
    ...cells.map(({ id, source }) => ({ id, source, code: [source] })),
    ...exercises.map(toPiece),
  ];
  const defined = new Set(
    pieces.flatMap(({ source }) => (parseCell(source).ok ? declaredNames(source) : [])),
  );
  const inputs = lesson.inputs.filter(({ name }) => !defined.has(name) && defined.add(name));

  const lostCode = slips
    .filter(({ loses }) => loses === "cell")
    .map(({ start, end }) => text.slice(start, end).replace(/^[`~'´]{2,}.*/gm, ""));
  let hasUnknownCode = false;
  visit(lesson.tree!, (node) => {
    if (!brokenLines.has(startOf(node).line)) return;
    if (node.type === "code") lostCode.push(node.value);
    if (!("attributes" in node) || node.name !== "Exercise") return;
    const id = node.attributes.find((one) => "name" in one && one.name === "id")?.value;
    hasUnknownCode ||= typeof id === "string" && files[`exercises/${id}/solution.ts`] === undefined;
  });
  for (const [path, source] of Object.entries(files)) {
    const folder = /^exercises\/([^/]+)\/.*\.ts$/.exec(path)?.[1];
    if (folder !== undefined && !exercises.some(({ id }) => id === folder)) lostCode.push(source);
  }
  const inputTags = text.match(/<(?:Slider|Choice|Toggle|SeedStepper|Editors)\b[^>]*|\bname=\S+/g) ?? [];
  const lost = [
    ...lostCode.flatMap(declaredNames),
    ...inputTags
      .flatMap((tag) => tag.match(/[=:]\s*\W?\w+/g) ?? [])
      .flatMap(findWords)
      .filter(isNoGlobal),
    ...(hasUnknownCode ? pieces.flatMap(({ code }) => code.flatMap(usedNames)).filter(isNoGlobal) : []),
  ];
  const sound = independentIds(pieces, new Set(lost.filter((name) => !defined.has(name))));
  const { components } = lesson;
  const isSound = ({ id }: { readonly id: string }) => sound.has(id);
  return {
    ...lesson,
    cells: cells.filter(isSound),
    exercises: exercises
      .filter(isSound)
      .map((one) => ({ ...one, usedBy: one.usedBy.filter((id) => sound.has(id)) })),
    possibleTasks: possibleTasks(text, files),
    inputs,
    ...(components && {
      components: {
        ...components,
        uses: components.uses.filter(({ position }) => !brokenLines.has(position.line)),
      },
    }),
    questions: lesson.questions.filter(({ cell }) => cell === null || sound.has(cell)),
    ...(lesson.drills && { drills: lesson.drills.filter(({ id }) => claim(id)) }),
    ...(lesson.repairs && { repairs: lesson.repairs.filter(({ game }) => sound.has(game)) }),
  };
}

/** A task has its id both in its tag and in the path of its files, and a mistake may be in either. */
const possibleTasks = (text: string, files: ExerciseFiles): string[] => [
  ...Object.keys(files).flatMap((path) => /^(?:exercises|drills)\/([^/.]+)/.exec(path)?.[1] ?? []),
  ...Array.from(text.matchAll(/<(?!Quiz|Predict|Term|Cite|Claim)[^<>]*?\bid=\W*([\w-]+)/g), ([, id]) => id!),
];

const toPiece = ({ id, start, solution, test, finalTest, right, wrong }: LessonExercise): Piece => ({
  id,
  source: solution.text,
  code: [start, solution, test, finalTest, ...right, ...wrong].flatMap((source) => source?.text ?? []),
});

/** The pieces that need none of the lost names, not even through other pieces. */
function independentIds(pieces: readonly Piece[], lost: Set<string>): Set<string> {
  const uses = new Map(pieces.map((piece) => [piece, new Set(piece.code.flatMap(usedNames))]));
  for (const name of lost)
    for (const [piece, used] of uses) {
      if (!used.has(name)) continue;
      uses.delete(piece);
      for (const declared of declaredNames(piece.source)) lost.add(declared);
    }
  return new Set([...uses.keys()].map(({ id }) => id));
}

const isNoGlobal = (name: string) => !(name in globalThis);

/** Code that cannot be parsed may declare any of its words. */
export function declaredNames(source: string): string[] {
  const parsed = parseCell(source);
  return parsed.ok ? parsed.cell.declares.map(({ name }) => name) : findWords(source).filter(isNoGlobal);
}

function usedNames(source: string): string[] {
  const parsed = parseCell(source);
  return parsed.ok ? parsed.cell.references.map(({ name }) => name) : [];
}
