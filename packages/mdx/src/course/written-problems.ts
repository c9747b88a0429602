import type { Course } from "../model/ir.ts";

/** The written problems of the syllabus, in its order. A problem that names no lessons belongs to all of its week. */
export const writtenProblemsOf = ({ syllabus }: Pick<Course, "syllabus">) =>
  (syllabus?.weeks ?? []).flatMap(({ problems = [], lessons }, index) =>
    problems.map((problem, place) => ({
      ...problem,
      lessons: problem.lessons ?? lessons,
      week: index + 1,
      number: `${index + 1}.${place + 1}`,
      anchor: `problem-${index + 1}-${place + 1}`,
    })),
  );
