import { movedGuides, successorsOfGuide } from "@lightcone/mdx/moved-guides";
import { expect, test } from "vitest";
import { formerGuides, guideTargets, movedGuide, movedGuidePages } from "./moved.ts";
import { neededDocs } from "./needed.ts";
import { realGuides } from "./fixtures/guides.ts";
import { docsPath } from "./sources.ts";

const guides = await realGuides();
const addressesOf = (shown) => [
  ...shown.map(({ slug }) => docsPath(slug)),
  ...movedGuidePages(shown.map(({ slug }) => slug)),
];

test("every successor exists, and no redirect hides a guide", () => {
  const slugs = guides.map(({ slug }) => slug);
  expect(slugs).toEqual(expect.arrayContaining([...movedGuides.values()].flat()));
  expect(slugs.filter((slug) => successorsOfGuide(slug)[0] !== slug)).toEqual([]);
});

/** The page that the script of an address opens. */
const opened = (slug, anchor) =>
  guideTargets(guides, slug).find(([, anchors]) => anchors.includes(anchor))?.[0] ??
  movedGuide(guides, slug)?.path ??
  docsPath(slug);

test.each([
  ["diagrams", "read-a-space-time-diagram", "debugging"],
  ["diagrams", "draw-from-code", "scenes"],
  ["diagrams", "check-a-file-on-the-page", "check-history"],
  ["diagrams", "no-such-heading", "debugging"],
  ["scenes", "watch-and-touch-a-scene", "tour"],
  ["scenes", "write-a-scene", "scenes"],
  ["writing-lessons", "exercises", "exercises"],
  ["upgrading", "what-keeps-working", "managing-a-course"],
  ["writing-lessons", "cells", "writing-lessons"],
  ["your-own-course", "github-pages", "managing-a-course"],
  ["package", "run-a-program", "overview"],
])("/docs/%s/#%s leads to %s", (slug, anchor, successor) => {
  expect(opened(slug, anchor)).toBe(docsPath(successor));
});

test("the address of a guide that has become a section leads to that section", () => {
  expect(movedGuide(guides, "exams").targets).toEqual([["/docs/grading/#exams", [""]]]);
  expect(movedGuide(guides, "views").targets).toEqual([]);
});

const releasedGuides =
  `accessibility architecture async-code check-history code-style commands concepts course-json
  debugging drills exams exercises exploration file-formats gallery game-reference games grading
  importing-notes installation labs languages large-runs lesson-syntax managing-a-course notebook
  overview package performance practice presenting protocols publishing reading-diagrams
  real-processes saved-work scenes security simulation-model testing-async-code testing-services
  themes-and-components tour transactions troubleshooting typescript upgrading write-a-protocol
  writing-labs writing-lessons your-own-course`.split(/\s+/);

test("every guide of 1.5.0 still has its address", () => {
  expect(addressesOf(guides)).toEqual(expect.arrayContaining(releasedGuides.map(docsPath)));
});

test("a guide looks for saved edits under the names of the guides that it has absorbed", () => {
  expect(formerGuides(guides, "exploration")).toMatchObject([
    { slug: "docs-impossibility" },
    { slug: "docs-large-explorations", unrelated: expect.arrayContaining(["start"]) },
    { slug: "docs-large-runs" },
    { slug: "docs-large-sweeps" },
  ]);
  expect(formerGuides(guides, "typescript")).toEqual([]);
});

test("a guide takes edits from one that still exists, except for those of its cells", () => {
  expect(formerGuides(guides, "writing-labs")).toMatchObject([
    { slug: "docs-exercises", remains: true, unrelated: expect.arrayContaining(["the-test"]) },
  ]);
});

test("another course publishes the successors of the guides that it links to", () => {
  const listPublished = (body) => {
    const needed = neededDocs({ opening: { body, exercises: [] }, parts: [], labs: [] });
    return addressesOf(guides.filter(({ slug }) => needed.has(slug)));
  };
  const linked = ["writing-lessons", "exercises"].map(docsPath);
  expect(listPublished("").filter((path) => linked.includes(path))).toEqual([]);
  expect(listPublished("[b](/docs/writing-lessons/#the-test)")).toEqual(expect.arrayContaining(linked));
});
