import { describe, expect, test } from "vitest";
import type { Course } from "./ir.ts";
import { formerLessonsOf, movedAnchors, replacedGamesIn, successorsIn } from "./successors.ts";

const textOf = (slug: string, ...formerSlugs: string[]) => ({ slug, path: `${slug}.mdx`, formerSlugs });
const course: Course = {
  title: "",
  description: "",
  repository: "",
  reportUrl: "",
  opening: null,
  parts: [
    {
      title: "",
      summary: "",
      lessons: [
        textOf("models"),
        textOf("liveness", "models"),
        textOf("clocks", "time"),
        textOf("order", "time"),
      ],
    },
  ],
  paths: [],
};

/** A lesson with these parts, as far as this module reads it. */
const lessonOf = (slug: string, parts: Readonly<Record<string, readonly string[]>>) => {
  const { headings = [], former = [], cells = [], exercises = [], questions = [], inputs = [] } = parts;
  const withIds = (ids: readonly string[]) => ids.map((id) => ({ id }));
  return {
    slug,
    headings: withIds(headings),
    formerAnchors: Object.fromEntries(former.map((anchor) => [anchor, headings[0]!])),
    cells: withIds(cells),
    exercises: withIds(exercises),
    questions: withIds(questions),
    inputs: inputs.map((name) => ({ name })),
  } as unknown as Parameters<typeof formerLessonsOf>[0];
};
const models = lessonOf("models", { headings: ["networks"], cells: ["timeouts", "setup"], inputs: ["seed"] });
const liveness = lessonOf("liveness", {
  headings: ["progress"],
  former: ["eventually", "networks"],
  cells: ["election", "setup"],
  exercises: ["vote-once"],
  questions: ["strength"],
  inputs: ["gstMs", "seed"],
});

test("a slug that lessons had earlier has successors, the lesson that still has it first", () => {
  expect(Object.fromEntries(successorsIn(course))).toEqual({
    models: ["models", "liveness"],
    time: ["clocks", "order"],
  });
});

test("an anchor leads to another lesson only if the first successor has no such part", () => {
  expect(movedAnchors([models, liveness])).toEqual({
    liveness: [
      "progress",
      "eventually",
      "cell-election",
      "cell-vote-once",
      "exercise-vote-once",
      "question-strength",
    ],
  });
  expect(movedAnchors([liveness])).toEqual({});
});

describe("the former lessons of a lesson", () => {
  const successors = new Map([["models", [models, liveness]]]);

  test("tell which saved work is shared with other successors", () => {
    expect(formerLessonsOf(liveness, successors)).toEqual([
      { slug: "models", shared: { edits: ["setup"], answers: ["input.seed"] } },
    ]);
  });

  test.each([
    ["const members = 3;", ["setup"]],
    ["const network = 2;\nconst members = 3;", undefined],
  ])("keep the edit of a cell only if its namesake defines none of its names: %j", (source, unrelated) => {
    const former = { ...models, cells: [{ id: "setup", source: "const network = 1;" }] };
    const heir = { ...liveness, cells: [{ id: "setup", source }] };
    expect(formerLessonsOf(heir, new Map([["models", [former, heir]]]))[0].unrelated).toEqual(unrelated);
  });

  test("do not include the lesson itself", () => {
    expect(formerLessonsOf(models, successors)).toEqual([]);
  });
});

test("the anchor of a cited work follows the citation", () => {
  const citing = (slug: string, ...ids: string[]) => ({
    ...lessonOf(slug, {}),
    mentions: ids.map((id) => ({ element: "Cite" as const, id, position: { line: 1, column: 1 } })),
  });
  expect(movedAnchors([citing("a", "flp85"), citing("b", "flp85", "dls88", "dls88")])).toEqual({
    b: ["reference-dls88"],
  });
});

test("the marks of replaced games are found under earlier slugs too, unless the earlier lesson still has the game", () => {
  const models = { slug: "models", cells: [{ id: "vote" }], exercises: [], formerAnchors: {} };
  const liveness = {
    slug: "liveness",
    cells: [{ id: "standby" }, { id: "vote" }],
    exercises: [{ id: "take-over", scene: "standby" }, { id: "count", scene: "vote" }, { id: "plain" }],
    formerAnchors: { "cell-backup": "cell-standby", "cell-helpers": "a-heading" },
  };
  const cells = { backup: "standby" };
  expect(replacedGamesIn([models], new Map())).toEqual({});
  expect(replacedGamesIn([models, liveness], new Map([["models", [models, liveness]]]))).toEqual({
    models: { cells, exercises: { standby: "take-over" } },
    liveness: { cells, exercises: { standby: "take-over", vote: "count" } },
  });
});
