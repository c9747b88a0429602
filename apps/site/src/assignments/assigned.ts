import { sumPoints, tasksOf, type Assignment, type Task } from "@lightcone/mdx";
import type { ReadCourse } from "../content.ts";

export const tasksIn = (assignment: Assignment, { opening, parts, labs, translation }: ReadCourse): Task[] =>
  tasksOf(
    assignment,
    [...(opening ? [opening] : []), ...parts.flatMap(({ lessons }) => lessons)],
    labs,
    translation,
  );

/** The points of a whole assignment. */
export function worthOf({ exercises, labs, drills = {} }: Assignment): number {
  return sumPoints([
    ...Object.values(exercises),
    ...Object.values(labs),
    ...Object.values(drills).map((terms) => terms.points),
  ]);
}
