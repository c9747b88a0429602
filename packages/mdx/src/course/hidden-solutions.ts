/** Finds the assignments whose `showSolutions` is overruled. If settings disagree, the solution stays hidden. */
import { ownerOf } from "../assignments/tasks.ts";
import { positionOf } from "../diagnostics/positions.ts";
import { asWarning } from "../diagnostics/problem.ts";
import { labName } from "../labs/names.ts";
import type { CourseReader } from "./reader.ts";
import type { Assignment, LessonIR, LessonProblem } from "../model/ir.ts";

type HiddenTask = {
  /** `SLUG/ID` of an exercise, or the name of a lab. */
  readonly name: string;
  /** The place in which it may have `graded`. */
  readonly source: string;
  readonly hasFinalTest?: boolean;
};

/** A lab has one solution for all its stages. */
const taskNames = ({ exercises, labs }: Assignment) => [
  ...Object.keys(exercises),
  ...Object.keys(labs).map(ownerOf),
];

/** `lessons` may lack drafts and unreadable ones. */
export async function hiddenSolutionWarnings(
  reader: CourseReader,
  lessons: readonly LessonIR[],
): Promise<LessonProblem[]> {
  const course = await reader.course();
  if (!course.ok) return [];
  const { assignments = [], labs = [] } = course.value;
  const showing = assignments.filter(({ showSolutions }) => showSolutions);
  const shownNames = new Set(showing.flatMap(taskNames));
  const shownLabs = await Promise.all(labs.filter((path) => shownNames.has(labName(path))).map(reader.lab));
  const hidden = [
    ...lessons.flatMap(hiddenExercises),
    ...shownLabs.flatMap((lab) =>
      lab.ok && lab.value.isGraded ? { name: lab.value.name, source: lab.value.overview.file } : [],
    ),
  ];
  const hiddenByName = new Map(hidden.map((task) => [task.name, task]));
  return showing.flatMap((assignment) =>
    [...new Set(taskNames(assignment))]
      .flatMap((name) => hiddenByName.get(name) ?? [])
      .map((task) =>
        asWarning({
          file: reader.nameOf("course.json"),
          ...positionOf(assignment, "showSolutions"),
          ...explain(task, assignments),
        }),
      ),
  );
}

const hiddenExercises = ({ slug, file, exercises }: LessonIR): HiddenTask[] =>
  exercises
    .filter(({ isGraded }) => isGraded)
    .map(({ id, position, finalTest }) => ({
      name: `${slug}/${id}`,
      source: `${file}:${position.line}`,
      hasFinalTest: Boolean(finalTest),
    }));

function explain({ name, source, hasFinalTest }: HiddenTask, assignments: readonly Assignment[]) {
  const hiding = assignments
    .filter((each) => !each.showSolutions && taskNames(each).includes(name))
    .map(({ id }) => `\`${id}\``)
    .join(" and ");
  const reason = hiding ? `it is also assigned in ${hiding}` : "it has `graded`";
  const remedy = hiding
    ? `also write \`"showSolutions": true\` in ${hiding}`
    : `remove \`graded\` in ${source}`;
  return {
    message: `\`showSolutions\` has no effect on \`${name}\`, because ${reason}`,
    hint: `To publish its solution after grading, ${remedy}${hasFinalTest ? ", and move its final-test.ts out of the course" : ""}.`,
  };
}
