import { createHash } from "node:crypto";
import { releases } from "@lightcone/config/releases";
import { anchorsOf, formerLessonsOf } from "@lightcone/lessons";
import { cutCellsOf, replacedCellsOf } from "@lightcone/lessons/successors";
import { describe, expect, test } from "vitest";
import { lostConnectionsIn } from "../tasks/released/lost-connections.ts";
import { namesIn, partsOf, wordsIn } from "../tasks/released/parts.ts";
import { embedAddresses, findEmbed, movedEmbeds } from "./embed/pages.ts";
import { realCourse } from "./fixtures/real-course.ts";
import { formerSlugs } from "./moved.tsx";
import questionOptions from "./question-options.json" with { type: "json" };
import released from "./released-anchors.json" with { type: "json" };
import releasedNames from "./released-names.json" with { type: "json" };

const course = await realCourse();
const texts = course.parts.flatMap((part) => part.lessons).concat(course.opening);
const successorsOf = (slug) => course.successors.get(slug) ?? texts.filter((lesson) => lesson.slug === slug);

const keepIds =
  "Links and readers' saved work use these released ids. Restore them. To move or remove a part, see docs/writing-lessons.md#rename";

const commits = releases.map(({ commit }) => commit);

test("the lists cover every release", () => {
  expect([released.releases, releasedNames.releases], "run npm run generate").toEqual([commits, commits]);
});

test("the lists are those that Git gives", { tags: "deep" }, async () => {
  const { releasedLists } = await import("../tasks/released/lists.ts");
  const advice =
    "If the parser now gives other ids, released links break. Otherwise delete both lists, and run `npm run generate`";
  expect(await releasedLists(commits), advice).toEqual({
    "released-anchors.json": released,
    "released-names.json": releasedNames,
  });
});

/** An input goes with the cells that read it. It must stay while a saved edit that still runs may need it for its name. */
function isCutInput(slug, name) {
  const cutCells = successorsOf(slug).flatMap(cutCellsOf);
  const readers = releasedNames.lessons[slug]
    .map((line) => line.split(/:|<-/).map(wordsIn))
    .filter(([, , uses]) => uses.includes(name));
  const findsNameInCell = (id) =>
    successorsOf(slug)
      .map((lesson) => namesIn(lesson).filter((piece) => piece.id !== null))
      .some(
        (cells) =>
          cells.some((cell) => cell.id === id) &&
          cells.some((cell) => cell.id !== id && cell.defines.includes(name)),
      );
  return readers.length > 0 && readers.every(([[id]]) => cutCells.includes(id) || findsNameInCell(id));
}

/** A cell may become an exercise, which has its anchor, its embed and its saved edits. The reverse would lose receipts. */
const heirsOf = (parts, kind) => (kind === "cells" ? [...parts.cells, ...parts.exercises] : parts[kind]);

test("every part of a released lesson can still be found under its old address, also if the lesson was renamed or split", () => {
  for (const [slug, parts] of Object.entries(released.lessons)) {
    const successors = successorsOf(slug);
    expect(successors, `No lesson has the slug or the former slug ${slug}`).not.toEqual([]);
    const today = successors.map(partsOf);
    for (const [kind, ids] of Object.entries(parts)) {
      const missing = wordsIn(ids)
        .filter((id) => !today.some((lesson) => heirsOf(lesson, kind).includes(id)))
        .filter((id) => kind !== "inputs" || !isCutInput(slug, id));
      expect({ slug, kind, missing }, keepIds).toEqual({ slug, kind, missing: [] });
    }
    const anchors = successors.flatMap(anchorsOf);
    expect(anchors, keepIds).toEqual(
      expect.arrayContaining([...wordsIn(parts.headings), ...wordsIn(parts.cells).map((id) => `cell-${id}`)]),
    );
  }
});

/** Every released part of these kinds, as its lesson's slug at that time and its id. */
const releasedParts = (...kinds) =>
  Object.entries(released.lessons).flatMap(([slug, parts]) =>
    kinds.flatMap((kind) => wordsIn(parts[kind]).map((id) => ({ slug, kind, id }))),
  );

test("every released cell and exercise keeps its embed and its oEmbed file", () => {
  const moved = movedEmbeds(course);
  const { files } = embedAddresses(course);
  const embedded = releasedParts("cells", "exercises").filter(({ slug }) => slug !== course.opening.slug);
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
  const heirs = releasedParts("exercises", "questions", "drills").map(({ slug, kind, id }) => {
    const takesWork = (lesson) => lesson.slug === slug || formerSlugs(course, lesson).includes(slug);
    const lessons = texts.filter((lesson) => takesWork(lesson) && partsOf(lesson)[kind].includes(id));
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
  const cut = releasedParts("cells").filter(({ slug, id }) =>
    successorsOf(slug).some((lesson) => cutCellsOf(lesson).includes(id)),
  );
  expect(cut.length).toBeGreaterThan(0);
  for (const { slug, id } of cut) {
    const pages = successorsOf(slug).flatMap((lesson) => {
      const former = formerLessonsOf(lesson, course.successors).find((each) => each.slug === slug);
      const ids = heirsOf(partsOf(lesson), "cells").filter(
        (each) => each === id && !former?.unrelated?.includes(id),
      );
      return ids.map(() => lesson.slug);
    });
    expect.soft(pages, `${slug}/${id}`).toHaveLength(1);
  }
});

test.each(Object.entries(released.labs))(
  "the lab %s keeps its address and the ids of its stages",
  (name, ids) => {
    const stages = course.labs.find((lab) => lab.name === name)?.stages.map(({ id }) => id);
    expect(stages, keepIds).toEqual(expect.arrayContaining(wordsIn(ids)));
  },
);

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

/** The names that are undefined if `edit` replaces today's cell. A second definition does no harm: it stays in its cell. */
function undefinedNames(cells, edit) {
  const replaced = cells.find(({ id }) => id === edit.id);
  const others = cells.filter((cell) => cell !== replaced);
  const needed = replaced.defines.filter((name) => others.some(({ uses }) => uses.includes(name)));
  const defined = [edit, ...others].flatMap(({ defines }) => defines);
  return [...edit.uses, ...needed].filter((name) => !defined.includes(name));
}

// Each line describes a released version of a cell or an answer: "id: defined names <- names of other cells".
test.each(Object.entries(releasedNames.lessons))(
  "a saved edit in %s leaves no name undefined",
  (slug, lines) => {
    const today = successorsOf(slug).map((lesson) => ({
      cells: namesIn(lesson),
      former: formerLessonsOf(lesson, course.successors).find((former) => former.slug === slug),
    }));
    const cutCells = successorsOf(slug).flatMap(cutCellsOf);
    const missing = lines.flatMap((line) => {
      const [[id], defines, uses] = line.split(/:|<-/).map(wordsIn);
      if (cutCells.includes(id)) return []; // the page shows its edit as text
      const lessons = today.filter(
        ({ cells, former }) => cells.some((cell) => cell.id === id) && !former?.unrelated?.includes(id),
      );
      expect(lessons, `${slug} has lost ${id}. ${keepIds}`).not.toEqual([]);
      return lessons
        .flatMap(({ cells }) => undefinedNames(cells, { id, defines, uses }))
        .map((name) => `${id}: ${name}`);
    });
    expect(missing, "Keep released names, and define new shared names in a new cell").toEqual([]);
  },
);

test.each(Object.entries(releasedNames.lessons))(
  "a saved edit in %s disconnects no code that the lesson asks for",
  (slug, lines) => {
    const lost = successorsOf(slug).flatMap((lesson) => {
      const former = formerLessonsOf(lesson, course.successors).find((each) => each.slug === slug);
      const lostWith = lostConnectionsIn(lesson);
      return lines.flatMap((line) => {
        const [[id], defines, uses] = line.split(/:|<-/).map(wordsIn);
        if (former?.unrelated?.includes(id)) return [];
        return lostWith({ id, defines, uses }).map((connection) => `an edit of ${id} cuts ${connection}`);
      });
    });
    const advice = "Give the edited cell a new id, and add `cell-OLD: cell-NEW` to `formerAnchors`";
    expect([...new Set(lost)], advice).toEqual([]);
  },
);

describe("a lost connection", () => {
  const cap = texts.find(({ slug }) => slug === "cap");
  const lostWith = (id, defines, uses) => lostConnectionsIn(cap)({ id, defines, uses });

  test("is found if the game does not call the reader's code, also for the figures that use the game", () => {
    expect(lostWith("cut-the-cable", ["eager"], ["playAgainst"])).toEqual([
      "read-and-write → cut-the-cable",
      "read-and-write → two-worlds",
    ]);
    expect(lostWith("cut-the-cable", ["eager"], ["onRead", "onWrite", "playAgainst"])).toEqual([]);
  });

  test("is found if a folded cell ignores its input", () => {
    expect(lostWith("stores-in-a-partition", [], ["cutOff"])).toEqual([
      "input.realStore → stores-in-a-partition",
    ]);
  });
});
