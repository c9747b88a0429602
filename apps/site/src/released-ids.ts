/** The ids by which links and saved work find a part of our course. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { LessonIR } from "@lightcone/mdx";
import { cutCellsOf } from "@lightcone/mdx/successors";

/** A line is the slug of a lesson or the name of a lab, a kind of part, and the ids of that kind. */
export const releasedIdsFile = join(import.meta.dirname, "released-ids.txt");

export type ReleasedId = { readonly slug: string; readonly kind: string; readonly id: string };

export function readReleasedIds(): ReleasedId[] {
  const lines = readFileSync(releasedIdsFile, "utf8").trim().split("\n");
  return lines.flatMap((line) => {
    const [slug = "", kind = "", ...ids] = line.split(" ");
    return ids.map((id) => ({ slug, kind, id }));
  });
}

/** The ids that lead to a lesson, by their kind. They include those of the parts that it has cut or replaced. */
export function listIds(lesson: LessonIR): Record<string, readonly string[]> {
  const { headings, anchors = [], cells, exercises, questions, drills = [] } = lesson;
  const ids = (parts: readonly { readonly id: string }[]) => parts.map(({ id }) => id);
  const formerAnchors = Object.keys(lesson.formerAnchors);
  const formerQuestions = formerAnchors.flatMap((anchor) => /^question-(.+)/.exec(anchor)?.[1] ?? []);
  return {
    heading: [...ids(headings), ...anchors, ...formerAnchors],
    cell: [...ids(cells), ...cutCellsOf(lesson)],
    exercise: ids(exercises),
    question: [...ids(questions), ...formerQuestions],
    drill: ids(drills),
  };
}
