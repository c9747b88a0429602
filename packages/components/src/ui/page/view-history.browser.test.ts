/** The browser's Back and Forward, with an answer beside its result and with the workbench. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { openLesson, setStage, showNew, type Stage } from "../../../test/stage.ts";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage("", "exercise-page.tsx", ["sandbox"]);
  ({ page } = await openLesson(await stage.reader()));
});
afterAll(() => stage.close());

const follow = (hash: string) => page.evaluate((to) => void (location.hash = to), hash);
const go = (steps: number) => page.evaluate((by) => history.go(by), steps);
const done = () => page.getByRole("button", { name: "Done" }).click();

/** Waits for an address, a number of open views, and a number of entries since the one with "#here". */
const expectPlace = (hash: string, views: number, entries: number) =>
  expect
    .poll(() =>
      page.evaluate(
        (first) => ({
          hash: location.hash,
          views: document.querySelectorAll("[data-beside], dialog").length,
          entries: navigation.currentEntry.index - first,
        }),
        start,
      ),
    )
    .toEqual({ hash, views, entries });

async function check() {
  await page.locator(".lc-run").click();
  await page.locator("[data-beside] .lc-evidence").waitFor();
  await expectPlace("#here", 1, 1);
}

let start: number;
beforeEach(async () => {
  await showNew(page, "long");
  await follow("before");
  await follow("here");
  start = await page.evaluate(() => navigation.currentEntry.index);
  await check();
});

test("Back closes the workbench, and then the frame behind it", async () => {
  await page.keyboard.press("w");
  await expectPlace("#here", 2, 2);
  await go(-1);
  await expectPlace("#here", 1, 1);
  await go(-1);
  await expectPlace("#here", 0, 0);
  expect(await page.locator(":focus").textContent()).toBe("Edit");
});

test("Done takes its entry back, and Forward costs no additional Back", async () => {
  await done();
  await expectPlace("#here", 0, 0);
  await go(1);
  await expectPlace("#here", 0, 1);
  await go(-1);
  await expectPlace("#before", 0, -1);
});

test("a view that opens before the browser has gone back stays open", async () => {
  await page.evaluate(() => (history.back = () => {}));
  await done();
  await check();
  await page.evaluate(async () => {
    delete history.back;
    history.back();
    await new Promise((resolve) => addEventListener("popstate", resolve));
  });
  await expectPlace("#here", 1, 1);
  await go(-1);
  await expectPlace("#here", 0, 0);
});

test("Back returns from an anchor to the open view, and Forward skips the closed one", async () => {
  await follow("proof");
  await go(-1);
  await expectPlace("#here", 1, 1);
  await go(-1);
  await expectPlace("#here", 0, 0);
  await go(1);
  await expectPlace("#proof", 0, 2);
});

test("a link to the current anchor leaves the view open", async () => {
  await page.evaluate(() => location.assign("#here"));
  await expectPlace("#here", 1, 1);
  await go(-1);
  await expectPlace("#here", 0, 0);
});

test("Done does not undo a later link", async () => {
  await follow("proof");
  await done();
  await expectPlace("#proof", 0, 2);
  await go(-1);
  await expectPlace("#here", 0, 1);
  await go(-1);
  await expectPlace("#before", 0, -1);
});

test("after a reload, the next view reuses the entry, or Back skips it", async () => {
  await page.reload();
  await check();
  await page.reload();
  await page.locator(".lc-run").click({ trial: true });
  await go(-1);
  await expectPlace("#before", 0, -1);
});

test("after the address has changed, a link to the earlier one does not count as Back", async () => {
  await page.evaluate(() => history.replaceState(history.state, "", "#saved"));
  await follow("here");
  await expectPlace("#here", 1, 2);
});
