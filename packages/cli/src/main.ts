import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { main as runCourse, type Surroundings as CourseSurroundings } from "./cli.ts";
import type { Command, OwnCommand } from "../../authoring/src/commands.ts";
import { findCourse } from "../../authoring/src/course-files.mjs";
import { inPlace } from "../../authoring/src/locate.ts";
import { courseCache } from "../../authoring/src/cache/course-cache.ts";
import { findList, readList } from "./courses/course-list.ts";
import type { Installation } from "./installation.ts";
import { readLightcone, takeCourse } from "./lightcone-arguments.mjs";
import { inWordsOf } from "./words.mjs";

export type { Installation } from "./installation.ts";

export type Surroundings = CourseSurroundings & {
  readonly installation: Installation;
  /** Resolves when a command that serves pages should end. */
  readonly interrupted: () => Promise<unknown>;
};

export type InCourse = Surroundings & { readonly course: string };

const interrupted = () =>
  new Promise((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, resolve);
  });

/**
 * Runs the `lightcone` command, which has its own commands and those of `course`. Returns the exit status: 0, or 1 if the course has
 * problems, or 2 if the arguments are wrong.
 */
export async function main(
  all: readonly string[],
  { print: write, ...given }: Partial<Surroundings> & Pick<Surroundings, "installation">,
): Promise<number> {
  const say = write ?? ((text: string) => void process.stdout.write(text));
  const print = (text: string) => say(inWordsOf(text));
  const command = readLightcone(all);
  if ("text" in command) {
    say(command.text);
    return command.status;
  }
  const { cwd = process.cwd(), installation } = given;
  // A report quotes the user's file, so its words must stay as they are.
  if (["check-history", "sweep", "merge"].includes(command.name))
    return runCourse(takeCourse(all).args, { cwd, print: say });
  const { locate: compiled = inPlace } = given;
  const locate = (module: string) =>
    existsSync(compiled(module)) ? compiled(module) : compiled(installation.library);
  const surroundingsOf = (course: string): InCourse => {
    const { cache = given.memory === null ? null : courseCache(course, installation.build) } = given;
    return { stallSeconds: 30, interrupted, ...given, locate, course, cwd, cache, print };
  };
  const { args, chosen } = takeCourse(all);
  const run = (course: string) =>
    isOwn(command) ? runOwn(command, surroundingsOf(course)) : runCourse(args, surroundingsOf(course));
  if (withoutCourse.includes(command.name)) return run(cwd);

  const top = findList(cwd);
  if (top !== null) return runOnSeveral(command, { top, chosen, run, surroundingsOf });
  const course = findCourse(cwd);
  if (course !== null && chosen === null) return run(course);
  print(
    course === null
      ? "There is no course.json in this folder or in the folders above it. To create a course, write `lightcone new FOLDER`.\n"
      : "✗ This folder belongs to a single course. Remove --course, or use it in the folder with courses.json.\n",
  );
  return 2;
}

type Several = {
  /** The folder with the list of courses. */
  readonly top: string;
  readonly chosen: string | null;
  /** Runs the command on one course. */
  readonly run: (course: string) => Promise<number>;
  readonly surroundingsOf: (course: string) => InCourse;
};

async function runOnSeveral(
  command: Command | OwnCommand,
  { top, chosen, run, surroundingsOf }: Several,
): Promise<number> {
  if (command.name === "start") return run(top);
  const surroundings = surroundingsOf(top);
  const { cwd, print } = surroundings;
  const list = await readList(top, cwd);
  if (typeof list === "string") return (print(list), 1);
  if (chosen === null && command.name === "build")
    return (await import("./site/build.ts")).build(command, surroundings, list);
  if (chosen === null && command.name === "dev")
    return (await import("./dev/dev-courses.ts")).devCourses(command, { top, list }, surroundingsOf);

  const { chooseCourses } = await import("./courses/choose-courses.ts");
  const courses = await chooseCourses(command, list.courses, { chosen, cwd });
  if (typeof courses === "string") return (print(`✗ ${courses}\n`), 2);
  let worst = 0;
  for (const { name } of courses) {
    if (courses.length > 1) print(`${name}:\n`);
    worst = Math.max(worst, await run(join(top, name)));
  }
  return worst;
}

const withoutCourse: readonly string[] = ["new-course", "add-course", "show"];
const own: readonly string[] = [
  "new-course",
  "add-course",
  "new-lesson",
  "new-exercise",
  "show",
  "dev",
  "build",
  "start",
];
const isOwn = (command: { readonly name: string }): command is OwnCommand => own.includes(command.name);

async function runOwn(command: OwnCommand, here: InCourse): Promise<number> {
  const { cwd, print, installation, interrupted: ended } = here;
  if (command.name === "new-course") return (await import("./new/new-course.ts")).newCourse(command, here);
  if (command.name === "add-course") return (await import("./new/add-course.ts")).addCourse(command, here);
  if (command.name === "show") return (await import("./site/show.ts")).show(command, here);
  if (command.name === "new-lesson") return (await import("./new/new-lesson.ts")).newLesson(command, here);
  if (command.name === "new-exercise") return (await import("./new/new-exercise.ts")).newExercise(command, here);
  if (command.name === "build") return (await import("./site/build.ts")).build(command, here);
  if (command.name === "dev") return (await import("./dev/dev.ts")).dev(command, here);

  const { basePathOf, isExport, serve } = await installation.loadSite();
  const dir = resolve(cwd, command.out);
  if (!isExport(dir)) {
    print(`✗ There is no site in ${command.out}. To make it, write \`lightcone build\`.\n`);
    return 2;
  }
  const { url, close } = await serve({ dir, port: command.port, basePath: basePathOf(dir) });
  print(`\n  The site is at ${url}\n  Ctrl+C ends it.\n\n`);
  await ended();
  await close();
  return 0;
}
