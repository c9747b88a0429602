/** A reader saves pictures and their data as files. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { inspect, showNew, setStage, type Stage, theme } from "../../../test/stage.ts";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage(theme, "pictures.tsx");
  page = await (await stage.reader()).newPage();
  await page.goto("/");
});
afterAll(() => stage.close());

async function open(what: string) {
  await showNew(page, what);
  await page.locator("figure svg, .lc-headline").first().waitFor();
  if (what !== "short") await page.locator(".lc-frame-toggle").click();
}

/** Saves the shown data as a file; returns its name and text. */
async function save(what: string, item: string | RegExp) {
  await page
    .getByRole("button", { name: `Save this ${what}` })
    .first()
    .click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: item }).first().click(),
  ]);
  const chunks: Buffer[] = [];
  for await (const chunk of await download.createReadStream()) chunks.push(chunk as Buffer);
  return [download.suggestedFilename(), Buffer.concat(chunks).toString()] as const;
}

test("an execution is saved as a picture, as data, and as a log for ShiViz", async () => {
  await open("short");
  await inspect(page);
  const [svgName, svg] = await save("execution", "Picture (SVG)");
  expect([svgName, svg.startsWith("<svg")]).toEqual(["greeting-1.svg", true]);
  const [, json] = await save("execution", "Data (JSON)");
  expect(JSON.parse(json)).toMatchObject({ protocol: "greeting", fingerprint: "0123456789abcdef" });
  const [logName, log] = await save("execution", "Log for ShiViz");
  expect([logName, log.split("\n")[1]]).toEqual(["greeting-1.shiviz.log", 'A {"A":1}']);
});

test("the chart of a sweep is saved with its legend and its styles", { tags: "deep" }, async () => {
  await open("sweep");
  await page.locator(".lc-chart-view svg").first().waitFor();
  await expect
    .poll(() => page.locator(".lc-chart-view").first().textContent())
    .toContain("published median 4");
  const [, svg] = await save("sweep", /^Chart of .* \(SVG\)$/);
  expect(svg).toMatch(/^<svg [^>]*xmlns=/);
  expect(svg).toMatch(/<style>.*published median 4/s);
});

test("a sweep, an exploration and a history are saved as data", { tags: "deep" }, async () => {
  for (const what of ["sweep", "exploration", "history"]) {
    await open(what);
    const [name, json] = await save(what, "Data (JSON)");
    expect([name, Object.keys(JSON.parse(json) as object).length > 1]).toEqual([`${what}.json`, true]);
  }
});
