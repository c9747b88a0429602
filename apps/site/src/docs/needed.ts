import { successorsOfGuide } from "@lightcone/mdx/moved-guides";
import type { ReadCourse } from "../content.ts";
import { guideGroups } from "./groups.ts";

/** Readers can write protocols in the notebook of every course. */
const forAllReaders = [
  ...guideGroups.filter(({ id }) => id === "start" || id === "learn").flatMap(({ slugs }) => slugs),
  ...["testing-services", "simulation-model", "scenes", "file-formats"],
  ...["exploration", "globals", "simulation", "simulation/draft", "checkers"],
];

/** The slugs of the pages below `/docs/` that the readers of a course need, including those that it links to or imports. */
export function neededDocs({
  opening,
  parts,
  labs,
}: Pick<ReadCourse, "opening" | "parts" | "labs">): ReadonlySet<string> {
  const lessons = [opening ?? [], ...parts.map((part) => part.lessons)].flat();
  // The imports of a solution would give it away.
  const texts = JSON.stringify([
    lessons.map(({ body, exercises, repairs = [] }) => [
      body,
      repairs.map(({ hints }) => hints),
      exercises.map(({ start, hints, isGraded, explanation }) => [
        start.text,
        hints,
        isGraded ? "" : explanation?.text,
      ]),
    ]),
    labs.map(({ overview, tests, stages }) => [
      overview.text,
      tests.imports,
      stages.map(({ task, hints }) => [task.text, hints]),
    ]),
  ]);
  const named = texts.match(/(?<=(?<!\w)\/docs\/|lightcone\/)[\w-]+(?:\/[\w-]+)?/g) ?? [];
  return new Set([...forAllReaders, ...named.flatMap(successorsOfGuide)]);
}
