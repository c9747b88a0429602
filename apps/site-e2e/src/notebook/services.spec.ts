import { expect, test } from "../course.ts";
import { expectCode } from "../light-editor.ts";
import { Scene } from "../scene.ts";
import { addCode, button } from "./notebook.ts";

test.use({ isLight: true });

const get = `async function get(url: string) {
  const response = await fetch(url, { signal: AbortSignal.timeout(200) });
  return response.json();
}`;

const page = `import { simulate, synchronous, systemModel } from "lightcone";
import { defineServices } from "lightcone/services";
const site = defineServices({
  async front({ report }) { report({ name: await get("http://users/7").catch(() => "Guest") }); },
  users: () => () => Response.json("Ann"),
});
simulate(site, { nodes: ["front", "users"], model: systemModel({ timing: synchronous({ deltaMs: 20 }) }) });`;

test("a service is a scene that takes a fault, and an event leads to its await", async ({ course }) => {
  await course.open("notebook/");
  await addCode(course.page, get);
  await addCode(course.page, page);
  await button(course.page, "Run").last().click();
  const scene = new Scene(course.page.locator(".lc-scene"));
  await expect(scene.caption).toHaveText("front got “200 OK” from users.");
  await expect(scene.newValues).toContainText("Now: name Ann");
  await scene.button("Back").click();
  await scene.touch(/^Message 200 OK/, "Lose it");
  await scene.ended();
  await expect(scene.newValues).toContainText("front: name Guest");

  await scene.button("Start again").click();
  await scene.begin();
  await scene.button("Next").click();
  await scene.button("Next").click();
  await scene.inspect();
  await scene.button(/^Show the await in line 2$/).click();
  await expectCode(course.page.locator(".lc-light-input:focus"), get);
});
