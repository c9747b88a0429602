import { expect, onTestFinished, test } from "vitest";
import { openLesson, setStage } from "../../../test/stage.ts";

test("a figure whose recording is slow waits for a click", async () => {
  const stage = await setStage("", "following-page.tsx", ["sandbox"]);
  onTestFinished(() => stage.close());
  const { cell } = await openLesson(await stage.reader());
  const output = (id: string) => cell(id).root.locator(".lc-output").innerText();
  await cell("idea").write("const size = 42;");
  await cell("idea").button("Run").click();
  // Figures follow in the order of the page, so the slow one has had its turn by then.
  await expect.poll(() => output("fast")).toContain("42");
  expect(await output("slow")).toMatch(/does not show your changes.*1$/s);
  await cell("slow").button("Update it").click();
  await expect.poll(() => output("slow")).toContain("42");
});
