import type { Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { setStage, type Stage } from "../../../test/stage.ts";

/** The checks of the lab already return a judgment, so this judge only shows it. */
const judgeCode = `function (module) {
  module.exports = { judge: (data) => ({ picture: { type: "judgment", data } }) };
}`;
const entryPoints = { "lightcone/checkers/judge": { isInner: false, code: "judge.js", needs: [] } };

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage("#root { height: 700px }", "lab-page.tsx", ["sandbox"]);
  page = await (await stage.reader()).newPage();
  await page.route("/doors.json", (route) => route.fulfill({ json: { entryPoints } }));
  await page.route("/judge.js", (route) =>
    route.fulfill({ body: judgeCode, contentType: "text/javascript" }),
  );
  await page.goto("/#stage-two");
});
afterAll(() => stage.close());

test("a passed stage says so once, and neither its check nor the next stage moves a pane", async () => {
  const layout = () =>
    Promise.all(["code", "task"].map((pane) => page.locator(`.lc-pane-${pane}`).boundingBox()));
  const scene = page.locator(".lc-pane-task .lc-scene");
  await scene.waitFor();
  const before = await layout();

  await page.locator(".lc-run").click();
  const result = page.locator(".lc-pane-result");
  await page.addStyleTag({ content: ".lc-unseen { display: none }" });
  await expect
    .poll(async () => (await result.innerText()).replace(/\s+/g, " "))
    .toBe("Stage 2 passes. Go to stage 3 ✓ It sells");
  expect(await layout()).toEqual(before);

  await page.getByRole("button", { name: "Go to stage 3" }).click();
  await scene.waitFor();
  expect(await layout()).toEqual(before);
  expect(await page.locator(":focus").textContent()).toBe("Task");
});
