/** Finds the course that a command works on: the one around the current folder, or some of a site with several. */
import { join, resolve } from "node:path";
import { findCourse } from "@lightcone/authoring/course";
import type { CourseList } from "@lightcone/mdx/load";
import type { Call } from "../command.ts";
import { type CourseContext, inCourse } from "../context.ts";
import type { Clues } from "./choose-courses.ts";
import { findList, formatProblems, salvageList } from "./course-list.ts";

export type CourseNeeds = Clues & {
  /** The folder to work in, if the command does not look for a course. */
  readonly folder?: string;
  /** Outside of a course, the command uses the one that comes with Lightcone. */
  readonly worksAnywhere?: boolean;
  /** In a site with several courses, the command works in the site's folder, and reads none of them. */
  readonly worksAtTop?: boolean;
  /** The command also works on a course with mistakes in its `course.json`, and reports them itself. */
  readonly acceptsMistakes?: boolean;
  /** Afterwards, the files for the author's editor are brought up to date. */
  readonly refreshesEditor?: boolean;
  /** The action for a whole site with several courses, unless `--course` names one. */
  onSite?(
    site: { top: string; list: CourseList },
    contextOf: (course: string) => CourseContext,
  ): Promise<number>;
};

type Action = (context: CourseContext, slugs: readonly string[]) => Promise<number>;

export async function runOnCourse(call: Call, needs: CourseNeeds, given: Action): Promise<number> {
  const { cwd, print, chosen, installation } = call;
  const action = needs.refreshesEditor ? refreshingAfter(given) : given;
  const run = (course: string) => action(inCourse(course, call), needs.slugs ?? []);
  const known = call.course ?? needs.folder;
  if (known !== undefined) return run(known);

  const top = findList(cwd);
  if (top !== null) return needs.worksAtTop ? run(top) : runOnSeveral(top, call, needs, action);
  const course = findCourse(cwd) ?? (chosen === null && needs.worksAnywhere ? installation.course : null);
  if (course !== null && chosen === null) return run(course);
  print(
    course === null
      ? "There is no course.json in this folder or in the folders above it.\nTo create a course, write `lightcone new FOLDER`.\n"
      : "✗ This folder belongs to a single course. Remove --course, or use it in the folder with courses.json.\n",
  );
  return 2;
}

const refreshingAfter =
  (action: Action): Action =>
  async (context, slugs) => {
    const status = await action(context, slugs);
    if (status === 2) return status; // a refused command has changed nothing
    const { refreshGenerated } = await import("../editor/generated-folder.ts");
    const warning = await refreshGenerated(context);
    if (warning !== null) context.print(`${warning}\n`);
    return status;
  };

async function runOnSeveral(top: string, call: Call, needs: CourseNeeds, action: Action): Promise<number> {
  const { cwd, print, chosen } = call;
  const contextOf = (course: string) => inCourse(course, call);
  const { list, problems } = await salvageList(top, cwd);
  if (list === undefined || (problems.length > 0 && !needs.acceptsMistakes)) {
    print(formatProblems(problems));
    return 1;
  }
  if (chosen === null && needs.onSite) return needs.onSite({ top, list }, contextOf);

  const { chooseCourses, lessonsIn } = await import("./choose-courses.ts");
  const courses = await chooseCourses(needs, list.courses, call);
  if (typeof courses === "string") {
    print(problems.length > 0 ? formatProblems(problems) : `✗ ${courses}\n`);
    return problems.length > 0 ? 1 : 2;
  }
  const tables = courses.map(({ name }) => join(top, name, "course.json"));
  const elsewhere = problems.filter(({ file }) => !tables.includes(resolve(cwd, file)));
  if (elsewhere.length > 0) print(formatProblems(elsewhere));
  const { slugs = [] } = needs;
  let worst = 0;
  for (const { name, course } of courses) {
    if (courses.length > 1) print(`${name}:\n`);
    const own = chosen === null ? lessonsIn(course, slugs) : slugs;
    worst = Math.max(worst, await action(contextOf(join(top, name)), own));
  }
  return problems.length > 0 ? 1 : worst;
}
