import { join } from "node:path";
import { translationFor } from "@lightcone/mdx/catalog";
import { openCourse } from "@lightcone/mdx/load";
import { expect, test } from "vitest";
import { labData } from "./lab-data.ts";

const lab = await openCourse(join(import.meta.dirname, "../../../cli/template")).lab("lab");
if (!lab.ok) throw new Error(JSON.stringify(lab.problems));

test("the overview links to the assignments of the lab", async () => {
  const assignments = ["lab", "other"].map((id) => ({ id, title: id, exercises: {}, labs: { [id]: 5 } }));
  const { overviewHtml } = await labData(lab.value, { title: "", parts: [], assignments });
  expect(overviewHtml.match(/\/assignments\/\w+/g)).toEqual(["/assignments/lab"]);
});

test("the page gets the reference only if the lab is not graded, and never its bugs", async () => {
  const published = async (isGraded: boolean) =>
    JSON.stringify(await labData({ ...lab.value, isGraded }, { title: "", parts: [] }));
  expect(await published(false)).toContain("state.values");
  expect(await published(false)).not.toContain("ignores-the-disk");
  expect(await published(true)).not.toContain("state.values");
});

test("a graded lab keeps only the scene of its starter", async () => {
  const execution = { events: [] };
  const stages = lab.value.stages.map((stage) => ({ ...stage, scene: { file: "", execution } }));
  const published = async (isGraded: boolean) =>
    (await labData({ ...lab.value, stages, isGraded }, { title: "", parts: [] })).stages.map(
      ({ scene, isSceneWithheld }) => scene ?? isSceneWithheld,
    );
  expect(await published(false)).toEqual([execution, execution]);
  expect(await published(true)).toEqual([execution, true]);
});

test("the words around the overview have the language of the course", async () => {
  const overview = { ...lab.value.overview, text: "| a |\n| - |\n| 1 |" };
  const assignments = [{ id: "eins", title: "Übungsblatt 1", exercises: {}, labs: { lab: 5 } }];
  const course = { title: "", parts: [], assignments, translation: translationFor("de") };
  const { overviewHtml } = await labData({ ...lab.value, overview }, course);
  expect(overviewHtml).toMatch(
    /Lies zuerst: .*aria-label="Tabelle".*Im Unterricht zählt dies zu „<a [^>]*>Übungsblatt 1<\/a>“\./s,
  );
});

test("markup in a message stays text", async () => {
  const translation = translationFor("fr", { fr: { site: { readFirst: "# *Lis* [x](/y) : {links}" } } });
  const { overviewHtml } = await labData(lab.value, { title: "", parts: [], translation });
  expect(overviewHtml).toContain("<p># *Lis* [x](/y) : <a ");
});
