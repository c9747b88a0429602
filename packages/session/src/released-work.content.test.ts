/** The saved work, links, notebook and receipt of readers of releases 1.5.0 and 2.0.0. Some code of 1.5.0 imports `@lightcone/…`. */
import { createAnswerRequest } from "@lightcone/cells";
import { opponentModule } from "@lightcone/cells/module-names";
import { exerciseTest, piecesOf } from "@lightcone/mdx";
import { library } from "@lightcone/cells/library";
import { openCourse, recordingsFolder } from "@lightcone/mdx/load";
import { decodeLink } from "@lightcone/mdx/notebook";
import { importNotebook } from "./notebook-files/exchange/import-notebook.ts";
import { executeChain } from "@lightcone/cells/runtime";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { fakeBrowser } from "../test/fake-browser.ts";
import { openLesson } from "../test/open-lesson.ts";
import { passedAnswer } from "./accepted.ts";
import { readFragment } from "./carried-work.ts";
import { findMark } from "./lesson-state.ts";
import { localTexts } from "./local-storage.ts";
import { readStored } from "./own-notebook/shelf.ts";
import { planImport } from "./saved-work/import-work.ts";
import { localJournal } from "./saved-work/journal.ts";
import { databaseName } from "./saved-work/may-have-work.ts";
import { readReceipt } from "./saved-work/read-receipt.ts";
import { createTrust, trustedCodePrefix } from "./saved-work/trust.ts";
import { readWorkFile } from "./saved-work/work-file.ts";
import { noWork } from "./saved-work/work.ts";

const root = join(import.meta.dirname, "../../..");
const readFixture = (path: string) => readFileSync(join(root, "packages", path), "utf8");

function readRelease(commit: string) {
  const read = (name: string) => readFixture(`session/test/fixtures/upgrades/${commit}-${name}`);
  return {
    read,
    stored: JSON.parse(read("saved-work.json")),
    file: readWorkFile(read("saved-work.json")).file,
    links: JSON.parse(read("links.json")),
    receipt: readFixture(
      `authoring/test/fixtures/upgrades/${commit}-including/receipts/receipt-assignment-one.json`,
    ),
  };
}

const releases = { "1.5.0": readRelease("5f8f5c0e0"), "2.0.0": readRelease("5b942f30f") };
const findEdit = ({ edits }, id: string) => edits.find(({ cell }) => cell === id).source;

const reader = openCourse(join(root, "content"));
const entries = (await reader.course()).value.parts.flatMap(({ lessons }) => lessons);

/** A browser whose store has the rows as the release has written them. */
async function openBrowserWith(stored) {
  const browser = fakeBrowser();
  const other = openLesson({ slug: "other", cells: [] }, browser);
  void other.session.savedWork.change(planImport(noWork, stored, () => "1").additions);
  await other.calm();
  other.close();
  return browser;
}

async function openTodaysLesson(slug: string, browser, parts = {}) {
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
  const page = openLesson({ ...lesson, questions: [], exercises }, browser, parts);
  onTestFinished(page.close);
  await page.calm();
  return page.state();
}

describe.each([
  { version: "1.5.0", linkedExercise: "vote-once", answerCount: 4 },
  { version: "2.0.0", linkedExercise: "outcome-of-attempts", answerCount: 6 },
])("release $version", ({ version, linkedExercise, answerCount }) => {
  const { read, stored, file, links, receipt } = releases[version];

  test("the exported file opens whole, and only its imports change", () => {
    expect(file.answers).toEqual(stored.answers);
    expect(file.progress.map(({ id }) => id)).toEqual(stored.progress.map(({ id }) => id));
    expect(file.edits.map(({ source }) => source)).toEqual(
      stored.edits.map(({ source }) => source.replace('from "@lightcone/', 'from "lightcone/')),
    );
    const stage = file.progress.find(({ lesson }) => lesson === "labs/store");
    expect(stage.receipt.answer).toBe(findEdit(file, "answer"));
  });

  test("the link to an answer and the receipt bring their answers back", () => {
    const source = findEdit(file, linkedExercise);
    expect(readFragment(links.work.slice(links.work.indexOf("#")))).toMatchObject({ source });
    const { answers, drills } = readReceipt(receipt);
    expect(answers.map(({ answer }) => answer)).toEqual(
      answers.map(({ exercise }) => findEdit(file, exercise)),
    );
    expect([answers.length, drills[0].tries.length]).toEqual([answerCount, 1]);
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
});

test.each([
  ["1.5.0", "fallacies", "checkout"],
  ["1.5.0", "method", "sell-once"],
  ["2.0.0", "fallacies", "checkout"],
  ["2.0.0", "fallacies", "total-spent"],
  ["2.0.0", "remote-calls", "claim-key"],
  ["2.0.0", "remote-calls", "place-order"],
])("the answer of %s to %s/%s keeps its mark, and still passes", async (version, slug, id) => {
  const { stored, file } = releases[version];
  const answer = findEdit(file, id);
  const { cells, done } = await openTodaysLesson(slug, await openBrowserWith(stored));
  expect([cells[id].source, done[id].receipt.answer]).toEqual([answer, answer]);
  const { value: lesson } = await reader.lesson(entries.find((entry) => entry.slug === slug));
  const exercise = lesson.exercises.find((each) => each.id === id);
  const request = createAnswerRequest(piecesOf(lesson), exerciseTest(exercise), answer);
  await library.load([
    "lightcone/simulation",
    "lightcone/services",
    "lightcone/checkers",
    "lightcone/checkers/judge",
    opponentModule,
  ]);
  const { outputs } = executeChain({ ...request, opponent: { effort: 0.1 } }, { library, realm: globalThis });
  expect(outputs.at(-1).shown.data.passes).toBe(true);
});

describe("the work of 1.5.0", () => {
  const { stored, file } = releases["1.5.0"];

  test("an exercise whose test has not changed stays solved, with its answer", async () => {
    const id = "vote-once";
    const state = await openTodaysLesson("safety-and-liveness", await openBrowserWith(stored));
    expect(state.cells[id].source).toBe(findEdit(file, id));
    expect(passedAnswer(state, id)).toBe(findEdit(file, id));
  });

  test("the edits of cells and the mark of a repair remain", async () => {
    const { cells, done } = await openTodaysLesson("method", await openBrowserWith(stored));
    for (const id of ["night-train", "two-tickets"]) expect(cells[id].source).toBe(findEdit(file, id));
    expect(cells["two-tickets"].source).toContain('console.log("@lightcone/simulation"');
    expect(Object.keys(done)).toContain("repaired.hit-the-gap.0");
  });

  test("an edit that could run without asking still can", () => {
    const { texts } = fakeBrowser();
    texts.set(`${trustedCodePrefix}method/two-tickets`, findEdit(stored, "two-tickets"));
    const trust = createTrust("method", [], texts);
    expect(trust.has({ id: "two-tickets", source: findEdit(file, "two-tickets") })).toBe(true);
  });
});

describe("the work of 2.0.0", () => {
  const { read, stored, file } = releases["2.0.0"];

  test("the marks keep all their fields", () => {
    expect(file.progress).toEqual(stored.progress);
  });

  test("the journal brings back an answer and its mark, and the answer may run without asking", async () => {
    // In Node, no page tells the code which site it belongs to.
    const items = JSON.parse(read("local-storage.json").replaceAll('"lightcone(/)', `"${databaseName}`));
    vi.stubGlobal("localStorage", { ...items, getItem: (key: string) => items[key] ?? null });
    onTestFinished(() => void vi.unstubAllGlobals());
    const source = findEdit(file, "checkout");
    const state = await openTodaysLesson("fallacies", fakeBrowser(), { journal: localJournal("today") });
    // The page checks the answer again, which the sandbox of this test cannot do, so the mark may have lapsed.
    const mark = findMark(state, "checkout");
    expect([state.cells.checkout.source, mark.receipt.answer]).toEqual([source, source]);
    expect(createTrust("fallacies", [], localTexts).has({ id: "checkout", source })).toBe(true);
  });
});
