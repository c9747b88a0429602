/** The page does not have the solution of a graded exercise. The student's answer takes its place, so other code may use only the starter's names. */
import { notebook, parseCell } from "@lightcone/notebook";
import type { LessonCell, LessonProblem } from "../model/ir.ts";
import type { ExerciseSource, LessonExercise } from "../model/exercises.ts";

/**
 * Finds the code of a lesson that would not work in the page without the solutions of its graded exercises.
 * `whyUnassigned` finds the mistakes that keep an exercise out of an assignment.
 */
export function gradedProblems(
  file: string,
  cells: readonly LessonCell[],
  exercises: readonly LessonExercise[],
  whyUnassigned: (id: string) => LessonProblem[],
): LessonProblem[] {
  return exercises.flatMap((exercise) => {
    const { id, isGraded, test, finalTest, position } = exercise;
    if (!isGraded) {
      if (!finalTest) return [];
      const causes = whyUnassigned(id);
      if (causes.length > 0) return causes;
      const message = `the exercise \`${id}\` has a final test, but the site would show its solution`;
      const hint =
        "To hide it, assign the exercise without `showSolutions`, or write `<Exercise graded ...>`. To show it, move the checks of final-test.ts to test.ts.";
      return [{ file, ...position, message, hint }];
    }
    const others = exercises.filter((other) => other !== exercise);
    const inStart = startProblems(exercise, cells, others);
    if (inStart.length > 0) return inStart;
    const elsewhere = [
      ...cells.map(({ source, position }) => ({ file, text: source, firstLine: position.line })),
      ...others.flatMap(({ start, solution, test }) => [start, solution, test]),
    ];
    return [
      ...secretUses(exercise, elsewhere, "a cell"),
      ...secretUses(exercise, finalTest ? [test, finalTest] : [test], "the test"),
    ];
  });
}

type Code = ExerciseSource & { readonly firstLine?: number };

function secretUses(
  { id, start, solution }: LessonExercise,
  users: readonly Code[],
  home: string,
): LessonProblem[] {
  const given = namesIn(start);
  const secret = namesIn(solution).filter((name) => !given.includes(name));
  return firstUses(secret, users).map(({ name, ...place }) => ({
    ...place,
    message: `only the solution of the graded exercise \`${id}\` defines \`${name}\`, and students do not see it`,
    hint: `Define it in start.ts too, or move it into ${home}.`,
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
