/** The code that the site shows for one exercise must not earn the points of another. */
import {
  type LessonExercise,
  type LessonIR,
  listPublishedAnswers,
  type PublishedAnswer,
} from "@lightcone/mdx";
import type { Problem } from "../course/problem.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { withFinalTest } from "./final-test.ts";
import { judgeRequest } from "./judge-request.ts";
import { judgmentIn } from "./judgment.ts";

/** Whether any published code fits a graded exercise. That depends on the course's assignments, so no release can vouch for an included lesson. */
export const mayLeakAnswers = (lesson: LessonIR): boolean =>
  lesson.exercises.some((exercise) => listPublishedAnswers(lesson, exercise).length > 0);

/** Finds the published code that passes a graded exercise. If the exercise names a scene, it must have its `baseline`. */
export async function findLeakedAnswers(
  lesson: LessonIR,
  exercise: LessonExercise,
  options: ExecuteOptions,
): Promise<Problem[]> {
  let passing = listPublishedAnswers(lesson, exercise);
  for (const tested of [exercise, withFinalTest(exercise)]) {
    if (tested === null || passing.length === 0) break;
    const requests = passing.map(({ text }) => judgeRequest(lesson, tested, text));
    const results = await execute(requests, options);
    passing = passing.filter((_, place) => judgmentIn(results[place]!)?.passes);
  }
  return passing.map((answer) => describeLeak(lesson, exercise, answer));
}

const describeLeak = (lesson: LessonIR, { id }: LessonExercise, answer: PublishedAnswer): Problem => ({
  file: answer.file,
  line: 1,
  column: 1,
  message: `the site shows this ${answer.role} of \`${answer.owner}\`, and it passes the graded exercise \`${id}\``,
  details: ["A student could paste it there and earn the points."],
  hint: adviseOnLeak(lesson, answer),
});

function adviseOnLeak({ reuse }: LessonIR, { owner, role }: PublishedAnswer): string {
  if (reuse === "included")
    return "Grade only the last step. Or copy the lesson into your course, and give the later steps the starter of the first.";
  return role === "starter"
    ? "Give the later steps the starter of the first, or grade only the last step. The page lets students continue with their own answers."
    : `Grade \`${owner}\` too and give the later steps the starter of the first, or grade only the last step.`;
}
