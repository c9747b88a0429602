import { resolve } from "node:path";
import { type Course, findLesson, labNames } from "@lightcone/mdx";
import type { CourseList } from "@lightcone/mdx/load";
import { courseTitlesIn } from "@lightcone/authoring/commands";

type Courses = CourseList["courses"];

/** What the arguments of a command say about the course that it means. */
export type Clues = {
  /** The lessons that the command names. */
  readonly slugs?: readonly string[];
  readonly lab?: string;
  /** A command that judges the receipts at a path. Each receipt names its course. */
  readonly receipts?: { readonly name: "receipt" | "grade"; readonly path: string };
  /** Whether the command may work on several courses, one after the other. */
  readonly worksOnEach?: boolean;
};

/** The courses of a site on which a command works, or an error message. `chosen` is the value of `--course`. */
export async function chooseCourses(
  { slugs = [], lab, receipts, worksOnEach }: Clues,
  courses: Courses,
  { chosen, cwd }: { readonly chosen: string | null; readonly cwd: string },
): Promise<Courses | string> {
  if (chosen !== null) {
    const named = courses.filter(({ name }) => name === chosen);
    return named.length > 0
      ? named
      : `The site has no course "${chosen}". Its courses are ${namesOf(courses)}.`;
  }
  if (lab !== undefined) {
    const owners = courses.filter(({ course }) => labNames(course).includes(lab));
    if (owners.length < 2) return [owners[0] ?? courses[0]!]; // the lab may come with Lightcone
  }
  const unknown = slugs.find((slug) => !courses.some(({ course }) => findLesson(course, slug)));
  if (unknown !== undefined) return `No course of this site has a lesson "${unknown}".`;
  const possible = courses.filter(({ course }) => slugs.length === 0 || lessonsIn(course, slugs).length > 0);
  if (worksOnEach || possible.length === 1) return possible;
  const choose = `Add --course NAME, with one of ${namesOf(possible)}.`;
  if (receipts === undefined) return `This command works on one course. ${choose}`;

  const titles = await courseTitlesIn(receipts.name, resolve(cwd, receipts.path));
  if (titles.length === 0) return courses.slice(0, 1); // the command itself says why there is no receipt
  const named = courses.filter(({ course }) => titles.includes(course.title));
  if (named.length === 1) return named;
  return named.length === 0
    ? `${receipts.path} names no course of this site. ${choose}`
    : `${receipts.path} has receipts of several courses: ${namesOf(named)}. Use one folder for each course, or add --course NAME.`;
}

export const lessonsIn = (course: Course, slugs: readonly string[]): string[] =>
  slugs.filter((slug) => findLesson(course, slug) !== null);

const namesOf = (courses: Courses) => courses.map(({ name }) => name).join(", ");
