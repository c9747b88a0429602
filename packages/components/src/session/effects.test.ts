import { expect, test, vi } from "vitest";
import { cellOf } from "../../test/examples/lesson.ts";
import { openLesson } from "../../test/open-lesson.ts";

const at = (line, id, source) => ({ ...cellOf(id, source), position: { line, column: 1 } });
const lesson = {
  slug: "effects",
  cells: [
    at(1, "far", "size + 1;"),
    at(50, "idea", "const size = 1;"),
    at(55, "scenery", "const scale = 10;"),
    at(60, "near", "size * scale;"),
    at(70, "apart", "3;"),
  ],
  silentCells: ["idea", "scenery"],
};

/** Types the edits, presses Run on each of `pressed`, and returns what ran without a press. */
async function follow(edits, ...pressed) {
  const page = openLesson(lesson);
  await page.calm();
  const rerun = vi.spyOn(page.sandbox, "rerun");
  for (const [id, source] of Object.entries(edits)) page.session.savedWork.type(id, source);
  await page.calm();
  let nearest = null;
  for (const id of pressed) {
    page.session.run(id, (effect) => (nearest = effect));
    await page.calm();
  }
  const ids = rerun.mock.calls.map(([{ chain }]) => chain.at(-1).id);
  return { nearest, followed: ids.map((id) => `${id}: ${page.resultOf(id).outputs[0]?.text}`) };
}

test("Run on an edited cell without output runs the cells that show it, the nearest first", async () => {
  expect(await follow({ idea: "const size = 2;" }, "idea")).toEqual({
    nearest: "near",
    followed: ["near: 20", "far: 3"],
  });
});

test("a cell that needs another edit waits until the reader has run that one too", async () => {
  const edits = { idea: "const size = 2;", scenery: "const scale = 7;" };
  expect((await follow(edits, "idea")).followed).toEqual(["far: 3"]);
  expect((await follow(edits, "idea", "scenery")).followed).toEqual(["far: 3", "near: 14"]);
  expect((await follow({ idea: "const size = 2;", near: "-size;" }, "idea")).followed).toEqual(["far: 3"]);
});

test("nothing follows a run that fails or changes nothing", async () => {
  for (const idea of ["const size = missing;", "const size = 1;"])
    expect(await follow({ idea }, "idea")).toEqual({ nearest: null, followed: [] });
});
