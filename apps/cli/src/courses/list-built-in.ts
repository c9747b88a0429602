import { formatProblem, type Problem } from "@lightcone/authoring/course";
import { openCourseAt } from "@lightcone/authoring/load";
import type { Context } from "../context.ts";

/** A lesson or a lab, with its exercises or stages. */
type Entry = { readonly id: string; readonly title: string; readonly tasks: readonly Task[] };
type Task = { readonly id: string; readonly title: string };

/** Prints the ids and titles of the built-in course, part by part. The exit status is 1 if some of its files cannot be read. */
export async function listBuiltIn({ installation, print }: Context): Promise<number> {
  const fail = (problems: readonly Problem[]) => {
    print(`${problems.map(formatProblem).join("\n\n")}\n`);
    return 1;
  };
  const reader = openCourseAt(installation.course);
  const course = await reader.course();
  if (!course.ok) return fail(course.problems);

  for (const part of course.value.parts) {
    const lessons: Entry[] = [];
    for (const entry of part.lessons) {
      const lesson = await reader.lesson(entry);
      if (!lesson.ok) return fail(lesson.problems);
      const drills = (lesson.value.drills ?? []).map(({ id, title }) => ({ id, title: `Drill: ${title}` }));
      lessons.push({
        id: entry.slug,
        title: lesson.value.title,
        tasks: [...lesson.value.exercises, ...drills],
      });
    }
    print(section(part.title, lessons));
  }
  const labs: Entry[] = [];
  for (const path of course.value.labs ?? []) {
    const lab = await reader.lab(path);
    if (!lab.ok) return fail(lab.problems);
    labs.push({ id: lab.value.name, title: lab.value.title, tasks: lab.value.stages });
  }
  print(section("Labs", labs));
  print(
    'To use a lesson or a lab, add { "from": "lightcone", "slug": "ID" } to course.json.\n' +
      "An id with a slash names an exercise, a drill or a stage, for assignments.\n",
  );
  return 0;
}

function section(heading: string, entries: readonly Entry[]): string {
  const rows = entries.flatMap(({ id, title, tasks }) => [
    { label: id, title },
    ...tasks.map((task) => ({ label: `  ${id}/${task.id}`, title: task.title })),
  ]);
  const width = Math.max(...rows.map(({ label }) => label.length));
  return `${heading}\n${rows.map(({ label, title }) => `  ${label.padEnd(width)}  ${title}\n`).join("")}\n`;
}
