import type { Page } from "@playwright/test";
import { expect, test } from "../course.ts";
import { Scene } from "../scene.ts";
import { addCode, button, choose, downloaded } from "./notebook.ts";

test.use({ isLight: true });

/** A register whose fifth request is refused, but takes effect. It ticks, so that its runs are long. */
const register = `import { closedLoop, crashStop, defineProtocol, effects, synchronous, systemModel } from "lightcone/simulation";
const { reply, refuse, send, setTimer } = effects();
const tick = setTimer("tick", { afterMs: 40 });
const store = (mostTicks) => defineProtocol({
  name: "store",
  init: () => [{ value: null, requests: 0, ticks: 0 }, tick],
  onTimer: { tick: (s, { peers }) => [{ ...s, ticks: s.ticks + 1 }, tick, ...peers.map((to) => send(to, { type: "Beat" }))] },
  onMessage: { Beat: (s) => [s] },
  onRequest: (s, { id, operation: { f, value = s.value } }) =>
    [{ ...s, value, requests: s.requests + 1 }, s.requests === 4 ? refuse(id, "busy") : reply(id, f === "read" ? value : null)],
  always: { "few ticks": (nodes) => nodes.every(({ state }) => state.ticks < mostTicks) },
});
const options = {
  nodes: 2,
  model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
  workload: closedLoop({ clients: 1, operations: 8, mix: [{ operation: (n) => (n % 2 ? { f: "write", value: n } : { f: "read" }) }] }),
  until: { timeMs: 1_000 },
};`;

const runLast = (page: Page) => button(page, "Run").last().click();
const panel = (page: Page) => page.getByRole("region", { name: "Selected moment", exact: true });

async function start(page: Page, source: string) {
  await addCode(page, register);
  await addCode(page, source);
  await runLast(page);
}

/** Opens Inspect in the last scene, with all tools. */
async function inspect(page: Page) {
  await button(page, "Inspect").last().click();
  await button(page, "More tools").click();
}

async function fix(page: Page, source: string) {
  await button(page, "Edit").last().click();
  await page.locator(".lc-light-input").last().fill(source.replace("store(9)", "store(99)"));
  await runLast(page);
}

test.beforeEach(({ course }) => course.open("notebook/"));

test("a sweep leads to a failing run, which shrinks and stays open after a fix @quick", async ({ page }) => {
  const source = `import { sweep } from "lightcone/simulation";\nsweep(store(9), options, { from: 3, count: 5 });`;
  await start(page, source);
  await button(page, /^Open seed 3/).click();
  await expect(page.locator(".lc-requested-run .lc-scene-verdict")).toContainText("few ticks");
  await inspect(page);
  await expect(panel(page)).toContainText("ticks from 8 to 9");
  await page.getByLabel("Find changes of a field").selectOption("A: ticks");
  await button(page, "Last change").click();
  await expect(panel(page)).toContainText("ticks from 7 to 8");
  await button(page, "Shrink").click();
  await expect(page.getByText(/Shrunk from \d+ to \d+ events/)).toBeVisible();
  await fix(page, source);
  await expect(page.getByRole("region", { name: "Seed 3" })).toContainText("Nothing fails in this run.");
});

test("a history names its dirty read and leads to the request", async ({ page }) => {
  await start(
    page,
    `import { simulate } from "lightcone/simulation";
import { checkLinearizability, register } from "lightcone/checkers";
const { history } = simulate(store(99), options);
({ history, verdict: checkLinearizability(register, history) });`,
  );
  await expect(page.locator(".lc-headline")).toContainText("c1 was told that write(5) failed");
  await page.locator(".lc-fate-failed .lc-label:visible").click();
  await expect(page.getByText("Only the path of request c1-5")).toBeVisible();
  await expect(page.locator(".lc-stage [data-event]")).toHaveCount(3);
});

test("with a larger budget, a very long run opens at its violation", async ({ page }) => {
  await start(
    page,
    `import { simulate } from "lightcone/simulation";
simulate(store(60_000), { ...options, until: { timeMs: 2_500_000, events: 300_000 } });`,
  );
  await button(page, "Run with a budget of 1,000,000 events").click();
  await expect(page.locator(".lc-scene-caption")).toContainText("Violated: “few ticks”.");
  await inspect(page);
  await button(page, "Go to the violation").click();
  await expect(panel(page)).toContainText("ticks from 59999 to 60000");
  await page.getByLabel("Find changes of a field").focus();
  await page.getByLabel("Find changes of a field").selectOption("A: value");
  await button(page, "Last change").click();
  await expect(panel(page)).toContainText("value from 5 to 7");
});

test("the evidence of a check takes a fault, and its seed runs again after a fix", async ({ page }) => {
  const source = `import { judge, overSeeds } from "lightcone/checkers/judge";
judge({ "ticks stay few": () => overSeeds(store(9), options, { from: 3, count: 5 }) });`;
  await start(page, source);
  await expect(page.locator(".lc-evidence")).toContainText("breaks the rule “few ticks”");
  await inspect(page);
  await expect(panel(page)).toContainText("ticks from 8 to 9");
  await button(page, "Show the run before shrinking").click();
  await expect(page.getByText(/^That is about the shrunk run/)).toBeVisible();
  await expect(button(page, "Show the shrunk run")).toBeVisible();
  await button(page, /^Crash [AB]/).click();
  await expect(page.getByRole("region", { name: "Changes" })).toContainText("“few ticks” is false");
  await fix(page, source);
  await button(page, "Run that seed with this code").click();
  await expect(page.getByRole("region", { name: "Seed 3" })).toContainText("Nothing fails in this run.");
});

test("the selection outlasts the workbench, and goes into a saved picture", async ({ page }) => {
  await start(
    page,
    `import { simulate } from "lightcone/simulation";\nsimulate(store(99), { ...options, until: { timeMs: 150 } });`,
  );
  await expect(page.locator(".lc-scene-player")).toBeVisible();
  await button(page, "Open in the workbench").last().click();
  await inspect(page);
  await page.locator('[data-event][aria-label*="c1 received Reply"]').first().press("Enter");
  await expect(page.getByRole("dialog").getByLabel("Follow this request")).toBeVisible();
  await button(page, "Close the workbench").click();
  await button(page, "Open in the workbench").last().click();
  await expect(panel(page)).toContainText(/c1 received “.+” from/);
  const { buffer } = await downloaded(page, () =>
    choose(button(page, "Save this execution"), "Picture (SVG)"),
  );
  expect(buffer.toString()).toMatch(/>State at .*>A: .*requests = 1/s);
});

test("a sweep that throws shows each print once", async ({ page }) => {
  await start(
    page,
    `import { sweep } from "lightcone/simulation";
sweep({ ...store(99), onRequest: (s) => (console.log("asked", 6 * 7), s.no.field) }, options, { from: 1, count: 3 });`,
  );
  await expect(page.getByText("Seed 1, up to the exception")).toBeVisible();
  await expect(page.locator(".lc-output .lc-print").filter({ hasText: "asked 42" })).toHaveCount(1);
});

test("the counterexample of an exploration takes a fault", async ({ page }) => {
  await start(
    page,
    `import { asynchronous, crashStop, systemModel } from "lightcone/simulation";
import { explore } from "lightcone/checkers";
explore(store(3), { nodes: 2, model: systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) }) });`,
  );
  await page.locator(".lc-frame-toggle").click();
  await button(page, "Add faults in the simulator").click();
  await expect(page.locator(".lc-requested-run .lc-scene-player")).toBeVisible();
  await inspect(page);
  await expect(panel(page)).toContainText("ticks from 2 to 3");
  await page.getByLabel("Find changes of a field").selectOption("A: ticks");
  await button(page, "Last change").click();
  await button(page, "Crash A").click();
  await expect(page.getByRole("region", { name: "Changes" })).toContainText("violates no property");
});

test("a link carries the changes made in a scene", async ({ page, browser }) => {
  await start(page, `import { simulate } from "lightcone/simulation";\nsimulate(store(99), options);`);
  const scene = new Scene(page.locator(".lc-scene"));
  await scene.touch(/^Node A/, /^Ask A: read/);
  await expect(scene.drawings).toHaveAccessibleName(/Guest: /);
  await scene.touch(/^Node B/, "Crash B");
  await expect(scene.drawings).toHaveAccessibleName(/B: crashed/);
  await button(page, "Share").click();
  const other = await browser.newPage();
  await other.goto(await page.getByRole("textbox", { name: "Link" }).inputValue());
  await runLast(other);
  await expect(other.getByText("This execution is identical to the shared one.")).toBeVisible();
  await expect(new Scene(other.locator(".lc-scene")).drawings).toHaveAccessibleName(/B: crashed/);
  await inspect(other);
  await expect(other.locator(".lc-fork")).toContainText(/Guest.*B crashes/);
  await other.close();
});

test("a file carries the changes made in a scene, as code and for an import @quick", async ({ page }) => {
  await start(page, `import { simulate } from "lightcone/simulation";\nsimulate(store(99), options);`);
  const scene = new Scene(page.locator(".lc-scene"));
  await scene.touch(/^Node B/, "Crash B");
  await expect(scene.drawings).toHaveAccessibleName(/B: crashed/);
  const report = String((await downloaded(page, () => choose(button(page, "File"), "Markdown"))).buffer);
  expect(report).toMatch(/Added in the scene: .*B crashes/);
  const lesson = String((await downloaded(page, () => choose(button(page, "File"), "lesson"))).buffer);

  // Without its note, the file has only the code, which must give the run of the report.
  for (const text of [lesson, lesson.replace(/^# lightcone .*\n/m, "")]) {
    await page
      .locator("input[type=file]")
      .setInputFiles({ name: "a.mdx", mimeType: "text/plain", buffer: Buffer.from(text) });
    await expect(page.locator(".lc-scene")).toHaveCount(0);
    await runLast(page);
    await expect(scene.drawings).toHaveAccessibleName(/B: crashed/);
  }
  expect(report).toContain(`Fingerprint: ${await page.locator(".lc-fingerprint code").textContent()}`);
});
