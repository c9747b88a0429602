/** Reads the lessons, labs and guides of a release from Git's history. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { names } from "@lightcone/cell-library";
import { withReleasedFiles } from "@lightcone/config/releases";
import { textsOf } from "@lightcone/lessons";
import { openCourse, type CourseReader, type Loaded } from "@lightcone/lessons/load";
import { openManual } from "@lightcone/lessons/manual";
import { report } from "../../src/report.ts";

/** Git refuses a path that a commit lacks, and the first release has no `docs`. So this list names what to leave out. */
const paths = [":!apps", ":!packages", ":!*/recorded/*"];

export const readRelease = (commit: string) =>
  withReleasedFiles(commit, paths, async (folder) => {
    const reader = openCourse(join(folder, "content"));
    const course = valueOf(await reader.course());
    return {
      lessons: (await Promise.all(textsOf(course).map(reader.lesson))).map(valueOf),
      labs: (await Promise.all((course.labs ?? []).map(reader.lab))).map(valueOf),
      guides: await readGuides(join(folder, "docs"), reader),
    };
  });

async function readGuides(folder: string, { references }: CourseReader) {
  if (!existsSync(folder)) return [];
  const manual = openManual(folder, { modules: names.map((name) => name.slice("@".length)), references });
  return (await Promise.all((await manual.slugs()).map(manual.guide))).map(valueOf);
}

function valueOf<Value>(loaded: Loaded<Value>): Value {
  if (!loaded.ok) throw new Error(report(loaded.problems));
  return loaded.value;
}
