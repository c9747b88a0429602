/** The page does not have the solution of a graded exercise. The initial code takes its place, so no other code may need it. */
import { notebook, parseCell } from "@lightcone/notebook";
import type { LessonCell, LessonProblem } from "../ir.ts";
import type { ExerciseSource, LessonExercise } from "./types.ts";

/** Finds the code of a lesson that would not work in the page without the solutions of its graded exercises. */
export function gradedProblems(
  file: string,
  cells: readonly LessonCell[],
  exercises: readonly LessonExercise[],
): LessonProblem[] {
  return exercises
    .filter(({ isGraded }) => isGraded)
    .flatMap((exercise) => {
      const others = exercises.filter((other) => other !== exercise);
      const elsewhere = [
        ...cells.map(({ source, position }) => ({ file, text: source, firstLine: position.line })),
        ...others.flatMap(({ start, solution, test, right }) => [start, solution, test, ...right]),
      ];
      const inStart = startProblems(exercise, cells, others);
      return inStart.length > 0 ? inStart : [...usesElsewhere(exercise, elsewhere), ...usesInTests(exercise)];
    });
}

type Code = ExerciseSource & { readonly firstLine?: number };

const usesElsewhere = ({ id, solution }: LessonExercise, elsewhere: readonly Code[]): LessonProblem[] =>
  firstUses(namesIn(solution), elsewhere).map(({ name, ...place }) => ({
    ...place,
    message: `\`${name}\` is from the solution of the graded exercise \`${id}\`, which the site does not contain`,
    hint: "Do not use it here, or remove `graded` to publish the solution.",
  }));

function usesInTests({ id, start, solution, test, finalTest }: LessonExercise): LessonProblem[] {
  const given = namesIn(start);
  const secret = namesIn(solution).filter((name) => !given.includes(name));
  return firstUses(secret, finalTest ? [test, finalTest] : [test]).map(({ name, ...place }) => ({
    ...place,
    message: `only the solution of the graded exercise \`${id}\` defines \`${name}\`, and students do not see it`,
    hint: "Define it in start.ts too, or move it into the test.",
  }));
}

/** In the page, the names of the initial code belong to the whole lesson. */
function startProblems(
  { id, start }: LessonExercise,
  cells: readonly LessonCell[],
  others: readonly LessonExercise[],
): LessonProblem[] {
  const answers = others.map((one) => ({
    id: one.id,
    source: (one.isGraded ? one.start : one.solution).text,
  }));
  return notebook([...cells, ...answers, { id, source: start.text }])
    .problems.filter(({ cell }) => cell === id)
    .map(({ line, column, message, hint }) => ({
      file: start.file,
      line,
      column,
      message,
      hint: hint ?? "Correct the code.",
    }));
}

function namesIn({ text }: ExerciseSource): readonly string[] {
  const parsed = parseCell(text);
  return parsed.ok ? parsed.cell.declares.map(({ name }) => name) : [];
}

/** The first use of one of the names in each piece of code. */
const firstUses = (names: readonly string[], pieces: readonly Code[]) =>
  pieces.flatMap(({ file, text, firstLine = 1 }) => {
    const parsed = parseCell(text);
    const use = parsed.ok ? parsed.cell.references.find(({ name }) => names.includes(name)) : undefined;
    return use ? [{ name: use.name, file, line: firstLine + use.line - 1, column: use.column }] : [];
  });
