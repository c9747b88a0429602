/** Async code catches the errors of names that a cell lacks. */
import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";
import { expectCode } from "./light-editor.ts";
import { addCode, button } from "./notebook/notebook.ts";
import { Scene } from "./scene.ts";

test.use({ isLight: true });

const get = `async function get(url: string) {
  try { Buffer.from(url); } catch {}
  const response = await fetch(url, { signal: AbortSignal.timeout(200) }).catch(() => Response.jsn("Guest"));
  return response.json();
}`;

const site = `import { simulate, synchronous, systemModel } from "lightcone";
import { defineServices } from "lightcone/services";
const site = defineServices({
  async front({ report }) { report({ name: await get("http://users/7").catch(() => "nobody") }); },
  users: () => () => Response.json("Ann"),
});
const run = simulate(site, { nodes: ["front", "users"], model: systemModel({ timing: synchronous({ deltaMs: 20 }) }) });`;

test("a note names what a catch hides, in a run, after a move and in a check @quick", async ({
  course,
  page,
}) => {
  const lines = page.getByRole("status", { name: /caught, so/ }).getByRole("listitem");

  await course.open("notebook/");
  await addCode(page, get);
  await addCode(page, `${site}\nrun;`);
  await button(page, "Run").last().click();
  const scene = new Scene(page.locator(".lc-scene"));
  await expect(scene.newValues).toContainText("Now: name Ann");
  await expect(lines).toHaveText([/^Line 2 of .*: Buffer does not exist here\.$/]);

  await scene.button("Back").click();
  await scene.touch(/^Message 200 OK/, "Lose it");
  await scene.ended();
  await expect(scene.newValues).toContainText("front: name nobody");
  await expect(lines).toHaveText([/Buffer/, /^Line 3 of .*: Response\.jsn is not a function here\.$/]);
  expect(await barriersInBothPalettes(page)).toEqual([]);
  await lines.last().getByRole("link").click();
  await expectCode(page.locator(".lc-light-input:focus"), get);

  await course.open();
  const exercise = page.locator("#exercise-tight-timeout");
  await course
    .cell("tight-timeout")
    .write(`${get}\n${site}\nconst settings = { periodMs: 200, timeoutMs: 80 };`);
  await exercise.getByRole("button", { name: "Check" }).click();
  await expect(exercise.locator(".lc-passed")).toBeVisible();
  await expect(lines).toHaveText(["Line 2: Buffer does not exist here."]);
});

test("the note also explains a retry loop that never ends", async ({ course, page }) => {
  const lines = page.getByRole("status", { name: /caught, so/ }).getByRole("listitem");
  const endless = `async function get(url: string) {
  while (true) try { return await fetch(process.env.URL ?? url); } catch {}
}`;

  await course.open("notebook/");
  await addCode(page, `${get}\n${site}\nrun;`);
  await button(page, "Run").last().click();
  await expect(lines).toHaveText([/Buffer/]);
  await page.locator(".lc-light-input").last().fill(`${endless}\n${site}\nrun;`);
  await button(page, "Run").last().click();
  await expect(lines).toHaveText(["Line 2: process does not exist here."]);

  await course.open();
  await course.cell("tight-timeout").write(`${endless}\n${site}\nconst settings = {};`);
  const exercise = page.locator("#exercise-tight-timeout");
  await exercise.getByRole("button", { name: "Check" }).click();
  await expect(exercise).toContainText(
    "Line 2: process does not exist here. A catch has hidden this error, and the check could not finish.",
  );
});
