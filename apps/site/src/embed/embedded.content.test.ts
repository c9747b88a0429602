/** What the embeds of a repair and of its scene contain, under the addresses that they had as cells. */
import { Exercise, Slider } from "@lightcone/components";
import { EmbeddedCell } from "@lightcone/components/embed";
import { embedPath } from "@lightcone/components/embed/linking";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isValidElement } from "react";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { realCourse } from "../fixtures/real-course.ts";
import { Embedded } from "./embedded.tsx";
import { embedAddresses, findEmbed, movedEmbeds } from "./pages.ts";

const course = await realCourse();
const generated = mkdtempSync(join(tmpdir(), "generated-"));

beforeAll(() => {
  mkdirSync(join(generated, "sandbox"));
  for (const file of ["sandbox/index.html", "doors.json"]) writeFileSync(join(generated, file), "");
  vi.stubEnv("LIGHTCONE_GENERATED", generated);
  vi.stubEnv("LIGHTCONE_COURSE", join(import.meta.dirname, "../../../../content"));
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(generated, { recursive: true });
});

/** The elements that the browser gets, in their order. Only the server's components are async. */
async function elementsIn(node) {
  if (Array.isArray(node)) return (await Promise.all(node.map(elementsIn))).flat();
  if (!isValidElement(node)) return [];
  if (node.type.constructor?.name === "AsyncFunction") return elementsIn(await node.type(node.props));
  return [node, ...(await elementsIn(node.props.children))];
}

async function embedAt(id: string) {
  const embed = findEmbed(course, "fallacies", id) ?? movedEmbeds(course).get(embedPath("fallacies", id));
  const elements = await elementsIn(await Embedded({ embed, course }));
  const shown = elements.filter(({ type }) => [Exercise, EmbeddedCell, Slider].includes(type));
  return {
    lesson: elements.find(({ props }) => props.urls).props.lesson,
    shown: shown.map(({ props }) => props.id ?? props.name),
    recorded: shown.find(({ type }) => type === EmbeddedCell)?.props.recorded,
  };
}

const { exercises } = findEmbed(course, "fallacies", "checkout").lesson;
const sceneOf = (id: string) => exercises.find((exercise) => exercise.id === id).scene;

test("a repair comes with its scene and the scene's slider, in the order of the lesson", async () => {
  expect((await embedAt("checkout")).shown).toEqual([sceneOf("checkout"), "checkout"]);
  const { shown, recorded, lesson } = await embedAt("total-spent");
  expect(shown).toEqual(["total-spent", sceneOf("total-spent"), "oneWayMs"]);
  expect(recorded.outputs).toMatchObject([{ kind: "shown" }]);
  expect(lesson.exercises).toMatchObject([{ id: "total-spent", scene: sceneOf("total-spent") }]);
});

test("the old address of a scene shows the new one, which runs the answer of its exercise", async () => {
  const { shown, lesson } = await embedAt("round-trips");
  expect(shown).toEqual([sceneOf("total-spent"), "oneWayMs"]);
  expect(lesson.exercises).toMatchObject([
    { id: "total-spent", scene: sceneOf("total-spent"), href: "/lessons/fallacies/#exercise-total-spent" },
  ]);
  expect(lesson.cells.map(({ id }) => id)).not.toContain("total-spent");
});

test("every cell and exercise has an embed page, whose title is not its id", () => {
  const { pages } = embedAddresses(course);
  for (const { slug, cells, exercises: tasks } of course.parts.flatMap(({ lessons }) => lessons))
    for (const { id } of [...cells, ...tasks]) {
      expect(pages).toContain(embedPath(slug, id));
      expect(findEmbed(course, slug, id).title).not.toBe(id);
    }
});
