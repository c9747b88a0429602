/** One mistake in a scene spoils all later stages of its check, so only the earliest stage with a problem is reported. */
import { isError, type LessonIR } from "@lightcone/mdx";
import type { CellResult } from "@lightcone/cells/runtime";
import { asError, type Problem, type Stage, stages } from "../course/problem.ts";
import { likelyCause } from "../games/likely-cause.ts";

/** Gives a stage to the problems that lie in a cell, or in the element, the starter or the solution of a scene's exercise. */
export const atStage = (stage: Stage, lesson: LessonIR, problems: readonly Problem[]): Problem[] =>
  problems.map((problem) => ({ stage, scene: sceneAt(lesson, problem), ...problem }));

function sceneAt(lesson: LessonIR, { file, line }: Problem): string | undefined {
  if (file !== lesson.file)
    return lesson.exercises.find(({ start, solution }) => [start.file, solution.file].includes(file))?.scene;
  const cell = lesson.cells.find(
    ({ position, source }) => line >= position.line && line < position.line + source.split("\n").length,
  );
  return cell?.id ?? lesson.exercises.find(({ position }) => position.line === line)?.scene;
}

/** A lesson that fails with all these problems also fails with the remaining ones. */
export function withoutConsequences(
  lesson: LessonIR,
  results: readonly CellResult[],
  problems: readonly Problem[],
): Problem[] {
  const groups = Map.groupBy(problems, ({ scene, isUnrecorded }) => (isUnrecorded ? undefined : scene));
  return [...groups].flatMap(([scene, group]) => {
    if (scene === undefined) return group;
    const [first, ...others] = causesAmong(group, lesson);
    const result = results.find(({ cell }) => cell === scene);
    const likely = result && likelyCause(lesson, result, first!);
    return [likely ?? first!, ...others];
  });
}

const rankOf = ({ stage = "names" }: Problem) => stages.indexOf(stage);

/** A warning becomes an error if it stands for one. */
function causesAmong(problems: readonly Problem[], { slug }: LessonIR): Problem[] {
  const earliest = Math.min(...problems.map(rankOf));
  const causes = problems.filter((problem) => rankOf(problem) === earliest);
  const errors = problems.filter(isError);
  if (errors.length === 0 || causes.some(isError)) return causes;
  if (errors.some(({ stage }) => stage !== "recording")) return causes.map(asError);
  const advice = `If this is intended, record the changed scene: \`npx --no lightcone record --lesson ${slug}\`.`;
  return causes.map((cause) => asError({ ...cause, hint: `${cause.hint} ${advice}` }));
}
