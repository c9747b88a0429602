import { anchorsOf } from "@lightcone/lessons";
import { expect, test } from "vitest";
import { realCourse } from "./fixtures/real-course.ts";
import released from "./released-anchors.json" with { type: "json" };

/** The ids of the parts of a lesson that links and saved work use. */
function partsOf(lesson) {
  const { headings, formerAnchors, cells, exercises, questions, inputs } = lesson;
  const ids = (parts) => parts.map(({ id }) => id);
  return {
    headings: [...ids(headings), ...Object.keys(formerAnchors)],
    cells: ids(cells),
    exercises: ids(exercises),
    questions: ids(questions),
    inputs: inputs.map(({ name }) => name),
  };
}

test("every part of a released lesson can still be found under its old address, also if the lesson was renamed or split", async () => {
  const { parts: all, successors: renamed } = await realCourse();
  const lessons = all.flatMap((part) => part.lessons);
  for (const [slug, parts] of Object.entries(released)) {
    const successors = renamed.get(slug) ?? lessons.filter((lesson) => lesson.slug === slug);
    const today = successors.map(partsOf);
    for (const [kind, ids] of Object.entries(parts)) {
      const missing = ids.filter((id) => !today.some((lesson) => lesson[kind].includes(id)));
      expect({ slug, kind, missing }).toEqual({ slug, kind, missing: [] });
    }
    const anchors = successors.flatMap(anchorsOf);
    expect(anchors).toEqual(
      expect.arrayContaining([...parts.headings, ...parts.cells.map((id) => `cell-${id}`)]),
    );
  }
});
