import type { Locator, Page } from "@playwright/test";
import { barriersInBothPalettes } from "../barriers.ts";
import { expect, test } from "../course.ts";
import { longProtocol, longRun, longSweep } from "./long-protocol.ts";
import { button, choose } from "./notebook.ts";

/** Imports a notebook with a protocol of 600 lines in one cell, and its run in another. */
async function importRing(page: Page, run = longRun): Promise<void> {
  const head = "---\ntitle: Ring\nsummary: A ring.\nobjectives: [Run it.]\nnotebook: true\n---";
  const cells = Object.entries({ ring: longProtocol, run }).map(
    ([id, code]) => `\`\`\`ts cell id=${id}\n${code}\n\`\`\``,
  );
  const buffer = Buffer.from([head, ...cells].join("\n\n"));
  await button(page, "Add code").waitFor();
  await page.locator("input[type=file]").setInputFiles({ name: "ring.mdx", mimeType: "text/plain", buffer });
}

const opener = (page: Page) => button(page.locator("#cell-run"), "Open in the workbench");

/** A long diagram draws only the events near its visible part. */
async function inspectFromStart(place: Locator): Promise<void> {
  await button(place, "Inspect").click();
  await place.locator(".lc-stage [data-event]").last().press("Home");
}

test.describe("with the light editor", () => {
  test.use({ isLight: true });

  for (const way of ["Back", "Close"])
    test(`${way} closes the workbench, and keeps a notebook that was first saved in it`, async ({
      course,
      page,
    }) => {
      await course.open("lessons/scenes/");
      await course.open("notebook/#my/template/protocol");
      await button(page, "Open in the workbench").last().click();
      const workbench = page.getByRole("dialog", { name: "Workbench" });
      expect(page.url()).toContain("#my/template/");
      await workbench.locator(".lc-light-input").fill("6 * 7;");
      await button(workbench, "Run").click();
      await page.waitForURL(/#my\/(?!template)/);
      const address = page.url();
      const returned = page.waitForEvent("framenavigated");
      await (way === "Back" ? page.goBack() : button(workbench, "Close the workbench").click());
      await returned;
      await expect(workbench).toHaveCount(0);
      await expect(page).toHaveURL(address);
      await expect(page.getByRole("group", { name: "Value of the last expression" })).toHaveText("42");
      await page.goBack();
      await expect(page).toHaveURL(/lessons\/scenes/);
    });
});

test.describe("at 1280 × 800", () => {
  test.use({ viewport: { width: 1280, height: 800 } });

  test("the workbench shows handler, picture and state, renames across cells and imports", async ({
    course,
    page,
  }) => {
    await course.open("notebook/");
    await importRing(page);
    await opener(page).click();
    const workbench = page.getByRole("dialog", { name: "Workbench" });
    const line = (text: RegExp) => workbench.locator(".view-line", { hasText: text });
    await expect(workbench.getByRole("textbox", { name: "Code of run" })).toBeFocused();
    await page.keyboard.press("ControlOrMeta+Enter");
    await inspectFromStart(workbench);
    await workbench.locator('.lc-stage [data-event="30"]').press("Enter");
    for (const part of [
      line(/Hop28\(/),
      workbench.locator(".lc-stage"),
      workbench.locator(".lc-moment-head"),
    ])
      await expect(part).toBeInViewport();

    await choose(button(workbench, /^Go to a handler/), "ring, line");
    await page.keyboard.press("F2");
    await expect(workbench.locator(".rename-input")).toBeFocused();
    await page.keyboard.insertText("circle");
    await page.keyboard.press("Enter");
    await expect(line(/const\scircle/)).toBeVisible();
    await workbench.getByRole("combobox", { name: "Code of" }).selectOption("run");
    await line(/simulate\(circle/).click({ position: { x: 90, y: 8 } });
    await page.keyboard.press("F12");
    await expect(workbench.getByRole("textbox", { name: "Code of ring" })).toBeFocused();

    await page.keyboard.press("Home");
    await page.keyboard.insertText("const _loss = (probability) => [probability, lossy];\n");
    await expect(workbench.locator(".squiggly-error")).toHaveCount(1); // and none under the correct code around it
    for (let step = 0; step < 4; step++) await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Alt+Enter");
    await expect(workbench.getByText('Import lossy from "lightcone/simulation"').first()).toBeVisible();
    await page.keyboard.press("Enter");
    await expect(workbench.locator(".squiggly-error")).toHaveCount(0);
    await page.keyboard.press("PageUp"); // the editor renders only the lines in view

    await page.keyboard.press("Escape");
    await expect(button(workbench, "Run")).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(opener(page)).toBeFocused();
    await expect(page.locator("#cell-ring")).toContainText("type Context, lossy }");
  });

  test("a link reaches its line in a long listing and in its editor, and paper has all lines", async ({
    course,
    page,
  }) => {
    await course.open("notebook/");
    await importRing(page, longSweep);
    const ring = page.locator("#cell-ring");
    const run = page.locator("#cell-run");
    await button(run, "Run").click();
    await button(run, /^Open seed 1/).click();
    await inspectFromStart(run);
    await run.locator('.lc-stage [data-event="50"]').press("Enter");
    await button(run, /in the code$/).click();
    await expect(ring.locator(".line", { hasText: "Hop48(" })).toBeInViewport();
    await button(ring, "Edit").click();
    await expect(ring.getByRole("textbox")).toBeFocused();
    await button(run, /in the code$/).click();
    await expect(ring.locator(".view-line", { hasText: "Hop48(" })).toBeInViewport();

    await page.emulateMedia({ media: "print" });
    await expect(ring.locator(".line")).toHaveCount(longProtocol.split("\n").length);
    await expect(ring.getByText("Escape leaves")).toBeHidden();
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test("the workbench has tabs, offers a missing import and steps through a run", async ({
    course,
    page,
  }) => {
    await course.open("notebook/");
    await importRing(page, longRun.replace("simulate, ", ""));
    await opener(page).tap();
    const workbench = page.getByRole("dialog", { name: "Workbench" });
    await button(workbench, "Run").tap();
    await button(workbench, "Import simulate from lightcone/simulation").tap();
    await button(workbench, "Run").tap();
    await inspectFromStart(workbench);
    await workbench.locator('.lc-stage [data-event="7"]').tap();
    await button(workbench, "Later event").tap();
    await expect(workbench.locator(".lc-moment-head")).toContainText("received Hop6");
    expect(await barriersInBothPalettes(page, ".lc-workbench")).toEqual([]);
    await workbench.getByRole("tab", { name: "Code" }).tap();
    await expect(workbench.locator(".lc-line-shown")).toContainText("Hop6(");
    await expect(workbench.locator(".lc-line-shown")).toBeInViewport();
  });

  test("an exercise opens at its task, and at its code once the reader edits it @quick", async ({
    course,
    page,
  }) => {
    await course.open();
    const exercise = page.locator("#exercise-tight-timeout");
    const workbench = page.getByRole("dialog", { name: "Workbench" });
    const front = workbench.getByRole("tab", { selected: true });
    const open = async () => {
      await button(exercise, /^More actions/).tap();
      await page.getByRole("menuitem", { name: "Open in the workbench" }).tap();
    };
    await open();
    await expect(front).toHaveText("Task");
    await button(workbench, "Close the workbench").tap();
    await button(exercise, "Edit").tap();
    await open();
    await expect(front).toHaveText("Code");
  });
});
