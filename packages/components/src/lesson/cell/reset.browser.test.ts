import { afterAll, beforeAll, expect, test } from "vitest";
import { openLesson, setStage, type Stage } from "../../../test/stage.ts";

let stage: Stage;
beforeAll(async () => {
  stage = await setStage("", "editing-page.tsx", ["sandbox"]);
});
afterAll(() => stage.close());

test("Reset stops the run of a cell", async () => {
  const lesson = await openLesson(await stage.reader(), "/?what=alone");
  const cell = lesson.cell("free");
  await cell.write("for (;;) {}");
  await cell.button("Run").click();
  await cell.button("Stop").waitFor();
  await cell.button("Reset").click();
  await cell.button("Undo reset").waitFor();
  // Polling would also pass when the run reaches its time limit.
  expect(await cell.button("Stop").count()).toBe(0);
});
