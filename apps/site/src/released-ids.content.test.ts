import { createHash } from "node:crypto";
import { formerLessonsOf } from "@lightcone/mdx";
import { cutCellsOf, replacedCellsOf } from "@lightcone/mdx/successors";
import { expect, test } from "vitest";
import { embedAddresses, findEmbed, movedEmbeds } from "./embed/pages.ts";
import { realCourse } from "./fixtures/real-course.ts";
import { formerSlugs } from "./moved.tsx";
import questionOptions from "./question-options.json" with { type: "json" };
import { listIds, readReleasedIds } from "./released-ids.ts";

const course = await realCourse();
const texts = course.parts.flatMap((part) => part.lessons).concat(course.opening);
const successorsOf = (slug) => course.successors.get(slug) ?? texts.filter((lesson) => lesson.slug === slug);

const released = readReleasedIds();
const releasedParts = (...kinds) => released.filter(({ kind }) => kinds.includes(kind));

/** A cell may become an exercise, which has its anchor, its embed and its saved edits. The reverse would lose receipts. */
const listHeirs = (parts, kind) => (kind === "cell" ? [...parts.cell, ...parts.exercise] : parts[kind]);

function isKept({ slug, kind, id }) {
  if (kind !== "stage")
    return successorsOf(slug).some((lesson) => listHeirs(listIds(lesson), kind).includes(id));
  return course.labs.some(({ name, stages }) => name === slug && stages.some((stage) => stage.id === id));
}

test("every released id still exists or has a successor, also if its lesson was renamed or split", () => {
  const advice =
    "Links and readers' saved work use these ids. Restore them. To move or remove a part, see docs/writing-lessons.md#rename";
  expect(released).toContainEqual({ slug: "cap", kind: "drill", id: "who-gets-an-answer" });
  expect(
    released.filter((part) => !isKept(part)),
    advice,
  ).toEqual([]);
  expect(isKept({ slug: "cap", kind: "cell", id: "never-released" })).toBe(false);
});

test("every released cell and exercise keeps its embed and its oEmbed file", () => {
  const moved = movedEmbeds(course);
  const { files } = embedAddresses(course);
  const embedded = releasedParts("cell", "exercise").filter(({ slug }) => slug !== course.opening.slug);
  for (const { slug, id } of embedded) {
    const path = `/embed/${slug}/${id}/`;
    const replaced = Object.assign({}, ...successorsOf(slug).map(replacedCellsOf));
    expect
      .soft(findEmbed(course, slug, id) ?? moved.get(path), path)
      .toMatchObject({ id: replaced[id] ?? id });
    expect.soft(files.includes(`${path}oembed.json`), path).toBe(true);
  }
  expect(moved.get("/embed/fallacies/harden/").path).toBe("/embed/diagnosing-the-shop/harden/");
});

test("one lesson takes the saved answers, the progress and Review's schedule of a released task", () => {
  const heirs = releasedParts("exercise", "question", "drill").map(({ slug, kind, id }) => {
    const takesWork = (lesson) => lesson.slug === slug || formerSlugs(course, lesson).includes(slug);
    const lessons = texts.filter((lesson) => takesWork(lesson) && listIds(lesson)[kind].includes(id));
    expect
      .soft(
        lessons.map((lesson) => lesson.slug),
        `${slug}/${id}`,
      )
      .toHaveLength(1);
    return `${slug}/${id} in ${lessons[0]?.slug}`;
  });
  expect(heirs).toContain("cap/who-gets-an-answer in quorums");
});

test("only one page shows the saved edit of a cut cell, and no cell runs it", () => {
  const cut = releasedParts("cell").filter(({ slug, id }) =>
    successorsOf(slug).some((lesson) => cutCellsOf(lesson).includes(id)),
  );
  expect(cut.length).toBeGreaterThan(0);
  for (const { slug, id } of cut) {
    const pages = successorsOf(slug).flatMap((lesson) => {
      const former = formerLessonsOf(lesson, course.successors).find((each) => each.slug === slug);
      const ids = listHeirs(listIds(lesson), "cell").filter(
        (each) => each === id && !former?.unrelated?.includes(id),
      );
      return ids.map(() => lesson.slug);
    });
    expect.soft(pages, `${slug}/${id}`).toHaveLength(1);
  }
});

/** A hash of everything that gives a saved answer its meaning. */
function hashOf({ kind, range, options }) {
  const labels = options.map(({ label, isRight }) => [label.replace(/\s+/g, " "), isRight]);
  return createHash("sha256")
    .update(JSON.stringify([kind, range?.unit, labels]))
    .digest("hex")
    .slice(0, 8);
}

test("the options of a question change only on purpose, because saved answers are their positions", () => {
  const retired = Object.keys(questionOptions).map((name) => [name, "retired"]);
  const today = texts.flatMap(({ slug, questions }) =>
    questions.map((question) => [`${slug}/${question.id}`, hashOf(question)]),
  );
  const advice =
    "If an option has another meaning, give its question an id that was never used. Then update question-options.json";
  expect(Object.fromEntries([...retired, ...today]), advice).toEqual(questionOptions);
});
