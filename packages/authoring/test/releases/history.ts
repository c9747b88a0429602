/** Reads the lessons of the releases from Git's history. */
import { withReleasedFiles } from "@lightcone/config/releases";
import { textsOf, type LessonIR } from "@lightcone/mdx";
import type { Loaded } from "@lightcone/mdx/load";
import { openCourseAt } from "../../src/course/load.ts";
import { formatProblem } from "../../src/course/problem.ts";

export function valueOf<Value>(loaded: Loaded<Value>): Value {
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.value;
}

/** Parses only the wanted lessons of a release. */
export function releasedLessons(commit: string, isWanted: (slug: string) => boolean): Promise<LessonIR[]> {
  return withReleasedFiles(commit, ["content", ":!*/recorded/*", ":!content/labs"], async (folder) => {
    const reader = openCourseAt(folder);
    const entries = textsOf(valueOf(await reader.course())).filter(({ slug }) => isWanted(slug));
    return (await Promise.all(entries.map(reader.lesson))).map(valueOf);
  });
}
