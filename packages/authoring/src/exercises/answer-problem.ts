/** The author's answers to an exercise, and the verdicts that they must get. */
import type { ExerciseSource, LessonExercise, LessonIR } from "@lightcone/mdx";
import type { CellResult } from "@lightcone/cells/runtime";
import type { Problem } from "../course/problem.ts";
import { complaintsOf, readJudgmentIn } from "./judgment.ts";
import { findFailingRoute, refutationProblem, unrefutedAnswer, unrefutedStarter } from "./scene-verdicts.ts";
import { isJudgedByScene, placeInTest } from "./test-place.ts";

export type Variant = ExerciseSource & {
  readonly role: "start" | "solution" | "right" | "wrong";
  readonly name: string;
};

export const variantsOf = ({ start, solution, right, wrong }: LessonExercise): Variant[] => [
  { ...start, role: "start", name: "start" },
  { ...solution, role: "solution", name: "solution" },
  ...right.map(({ file, text, name }) => ({ file, text, role: "right" as const, name })),
  ...wrong.map(({ file, text, name }) => ({ file, text, role: "wrong" as const, name })),
];

/** The problem with the verdict on one answer, if there is one. */
export function problemOf(
  lesson: LessonIR,
  exercise: LessonExercise,
  { role, name, file }: Variant,
  result: CellResult,
): Problem | null {
  const { id, test, finalTest, wrong: answers } = exercise;
  const judge = isJudgedByScene(exercise) ? "the scene's checks" : "the test";
  const judgment = readJudgmentIn(result);
  const isFinal = test === finalTest;
  const { error } = result;
  const at = (place: string, message: string, hint: string, details: readonly string[] = []): Problem => ({
    file: place,
    line: error?.line ?? 1,
    column: error?.column ?? 1,
    message,
    hint,
    details,
  });
  if (error !== null) {
    if (role === "start" && error.cell === id) return null; // unfinished code may throw
    const message = `${nouns[role]} of \`${id}\` cannot be judged: ${error.message}`;
    const isInScene = error.cell !== id && isJudgedByScene(exercise);
    const remedy = isInScene
      ? `Correct the scene \`${exercise.scene}\`, or name another one.`
      : "Correct it.";
    const problem = at(file, message, error.hint ?? remedy);
    if (error.cell === id) return problem;
    const details = isInScene ? [`This happens when the scene runs ${file}.`] : [];
    return { ...problem, ...placeInTest(lesson, exercise, error), details };
  }
  if (judgment === null) {
    const hint = 'End it with `judge({ "a sentence that should be true": () => ... })`.';
    return at(test.file, `the test of \`${id}\` returns no judgment`, hint);
  }
  if (role === "solution" || role === "right") {
    if (judgment.passes) return findFailingRoute(exercise, judgment);
    const message = `${nouns[role]} of \`${id}\` fails${isFinal ? " the final test" : ""}`;
    const hint = `Correct it, or correct ${judge}.`;
    const failure = at(file, message, hint, complaintsOf(judgment));
    return isJudgedByScene(exercise) ? refutationProblem(lesson, exercise, judgment, failure) : failure;
  }
  if (judgment.passes) {
    const hint =
      role === "start" ? `Leave something to do, or make ${judge} stricter.` : `Make ${judge} stricter.`;
    const problem = at(file, `${nouns[role]} of \`${id}\` passes`, hint);
    if (!isJudgedByScene(exercise)) return problem;
    return {
      ...problem,
      ...(role === "start" ? unrefutedStarter(exercise, judgment) : unrefutedAnswer(judgment)),
    };
  }
  const like = role === "wrong" ? answers.find((answer) => answer.name === name)!.like : null;
  if (isFinal || !answers.some((answer) => answer.name === like && answer.feedback === "")) return null;
  const hint =
    "Name a wrong answer with a comment of its own, or write `@evidence` if the evidence is enough.";
  return at(file, `wrong-${like}.ts has no feedback to share`, hint);
}

const nouns = {
  start: "the initial code",
  solution: "the solution",
  right: "this right answer",
  wrong: "this wrong answer",
} as const;
