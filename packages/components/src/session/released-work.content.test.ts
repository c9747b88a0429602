/** The saved work, links, notebook and receipt of a reader of release 1.5.0. Some of the code imports `@lightcone/…`. */
import { createAnswerRequest } from "@lightcone/cells";
import { opponentModule } from "@lightcone/cells/module-names";
import { exerciseTest, piecesOf } from "@lightcone/mdx";
import { library } from "@lightcone/cells/library";
import { openCourse, recordingsFolder } from "@lightcone/mdx/load";
import { decodeLink } from "@lightcone/mdx/notebook";
import { importNotebook } from "../notebook-files/exchange/import-notebook.ts";
import { executeChain } from "@lightcone/cells/runtime";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { fakeBrowser } from "../../test/fake-browser.ts";
import { openLesson } from "../../test/open-lesson.ts";
import { passedAnswer } from "./accepted.ts";
import { readFragment } from "./carried-work.ts";
import { readStored } from "./own-notebook/shelf.ts";
import { planImport } from "./saved-work/import-work.ts";
import { readReceipt } from "./saved-work/read-receipt.ts";
import { createTrust, trustedCodePrefix } from "./saved-work/trust.ts";
import { readWorkFile } from "./saved-work/work-file.ts";
import { noWork } from "./saved-work/work.ts";

const root = join(import.meta.dirname, "../../../..");
const read = (name: string) =>
  readFileSync(join(root, `packages/components/test/fixtures/upgrades/5f8f5c0e0-${name}`), "utf8");
const stored = JSON.parse(read("saved-work.json"));
const links = JSON.parse(read("links.json"));
const { file } = readWorkFile(read("saved-work.json"));
const findEdit = ({ edits }, id: string) => edits.find(({ cell }) => cell === id).source;

const reader = openCourse(join(root, "content"));
const entries = (await reader.course()).value.parts.flatMap(({ lessons }) => lessons);

/** Today's lesson, in a browser whose store has the rows as the release has written them. */
async function openWithStoredRows(slug: string) {
  const browser = fakeBrowser();
  const other = openLesson({ slug: "other", cells: [] }, browser);
  void other.session.savedWork.change(planImport(noWork, stored, () => "1").additions);
  await other.calm();
  other.close();

  const { value: lesson } = await reader.lesson(entries.find((entry) => entry.slug === slug));
  const readRecording = (id: string) =>
    JSON.parse(readFileSync(reader.pathOf(`${recordingsFolder(lesson)}/exercises/${id}.json`), "utf8"));
  const exercises = lesson.exercises.map((exercise) => ({
    ...exercise,
    start: exercise.start.text,
    solution: exercise.solution.text,
    test: exercise.test.text,
    testWordings: readRecording(exercise.id).test.wordings,
  }));
  const page = openLesson({ ...lesson, questions: [], exercises }, browser);
  onTestFinished(page.close);
  await page.calm();
  return page.state();
}

test("the exported file opens whole, and only its imports change", () => {
  expect(file.answers).toEqual(stored.answers);
  expect(file.progress.map(({ id }) => id)).toEqual(stored.progress.map(({ id }) => id));
  expect(file.edits.map(({ source }) => source)).toEqual(
    stored.edits.map(({ source }) => source.replace('from "@lightcone/', 'from "lightcone/')),
  );
  expect(findEdit(file, "two-tickets")).toContain('console.log("@lightcone/simulation"');
  const stage = file.progress.find(({ lesson }) => lesson === "labs/store");
  expect(stage.receipt.answer).toBe(findEdit(file, "answer"));
});

test.each([
  ["method", "sell-once"],
  ["safety-and-liveness", "vote-once"],
])("the exercise %s/%s stays solved, with its answer", async (slug, id) => {
  const state = await openWithStoredRows(slug);
  expect(state.cells[id].source).toBe(findEdit(file, id));
  expect(passedAnswer(state, id)).toBe(findEdit(file, id));
});

test("an exercise whose test has become stricter keeps its mark, and its answer still passes", async () => {
  const answer = findEdit(file, "checkout");
  const { cells, done } = await openWithStoredRows("fallacies");
  expect([cells.checkout.source, done.checkout.receipt.answer]).toEqual([answer, answer]);
  const { value: lesson } = await reader.lesson(entries.find(({ slug }) => slug === "fallacies"));
  const exercise = lesson.exercises.find(({ id }) => id === "checkout");
  const request = createAnswerRequest(piecesOf(lesson), exerciseTest(exercise), answer);
  await library.load([
    "lightcone/simulation",
    "lightcone/services",
    "lightcone/checkers/judge",
    opponentModule,
  ]);
  const { outputs } = executeChain({ ...request, opponent: { effort: 0.1 } }, { library, realm: globalThis });
  expect(outputs.at(-1).shown.data.passes).toBe(true);
});

test("the edits of cells and the mark of a repair remain", async () => {
  const { cells, done } = await openWithStoredRows("method");
  for (const id of ["night-train", "two-tickets"]) expect(cells[id].source).toBe(findEdit(file, id));
  expect(Object.keys(done)).toContain("repaired.hit-the-gap.0");
});

test("an edit that could run without asking still can", () => {
  const { texts } = fakeBrowser();
  texts.set(`${trustedCodePrefix}method/two-tickets`, findEdit(stored, "two-tickets"));
  const trust = createTrust("method", [], texts);
  expect(trust.has({ id: "two-tickets", source: findEdit(file, "two-tickets") })).toBe(true);
});

test("the link to an answer and the receipt bring that answer back", () => {
  const answer = findEdit(file, "vote-once");
  expect(readFragment(links.work.slice(links.work.indexOf("#")))).toMatchObject({ source: answer });
  const path =
    "packages/authoring/test/fixtures/upgrades/5f8f5c0e0-including/receipts/receipt-assignment-one.json";
  const { answers, drills } = readReceipt(readFileSync(join(root, path), "utf8"));
  expect(answers.map(({ answer }) => answer)).toEqual(
    answers.map(({ exercise }) => findEdit(file, exercise)),
  );
  expect([answers.length, drills[0].tries.length]).toEqual([4, 1]);
});

test.each([
  ["saved work", () => readStored(findEdit(file, links.notebook.split("#my/")[1]))],
  ["a share link", () => decodeLink(links.share.split("#")[1]).value],
  ["a file", () => importNotebook("notebook.mdx", new TextEncoder().encode(read("notebook.mdx")))],
])("the notebook in %s runs", async (_, open) => {
  await library.load(["lightcone/simulation", "lightcone/protocols/ping"]);
  const chain = open().notebook.blocks.map(({ id, source }) => ({ id, source }));
  const { outputs, error } = executeChain({ chain, seed: 1, budget: 1000 }, { library, realm: globalThis });
  expect({ outputs, error }).toMatchObject({ outputs: [{ shown: { type: "execution" } }], error: null });
});
