/** A click into code opens the editor there, in a real browser. */
import type { Page } from "@playwright/test";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { Listings, sources } from "../../../test/examples/listings.tsx";
import { inEditor, readers } from "../../../test/in-editor.ts";
import { onPage } from "../../../test/lesson-page.ts";
import { setStage, showNew, type Stage } from "../../../test/stage.ts";
import { earlyTypingScript } from "./early-typing.ts";

let stage: Stage;
let page: Page;
let slug: string;
beforeAll(async () => {
  stage = await setStage("", "listings-page.tsx", ["Monaco"]);
});
afterAll(() => stage.close());

/** The point before a word of a listing, after scrolling it to the middle of the window. */
const pointBefore = (cell: string, word: string) =>
  page.locator(`#cell-${cell} .lc-listing pre:last-child`).evaluate((listing, wanted) => {
    const texts = document.createTreeWalker(listing, NodeFilter.SHOW_TEXT);
    while (!texts.nextNode()!.textContent!.includes(wanted));
    const letter = new Range();
    const index = texts.currentNode.textContent!.indexOf(wanted);
    letter.setStart(texts.currentNode, index);
    letter.setEnd(texts.currentNode, index + 1);
    scrollBy(0, letter.getBoundingClientRect().top - innerHeight / 2);
    const { left, top, height } = letter.getBoundingClientRect();
    return [left + 1, top + height / 2] as const;
  }, word);

const expectSaved = (cell: string, source: string) =>
  expect
    .poll(
      async () =>
        (await onPage(page).edits()).find((one) => one.lesson === slug && one.cell === cell)?.source,
    )
    .toBe(source);

/** Lets the time for a second click pass. Timers of the same length fire in their order. */
async function expectNoEditor() {
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 300)));
  expect(await page.locator(".lc-editor").count()).toBe(0);
}

describe.each(["light", "Monaco"] as const)("with the %s editor", (kind) => {
  const press = (x: number, y: number) =>
    kind === "light" ? page.touchscreen.tap(x, y) : page.mouse.click(x, y);
  beforeAll(async () => {
    page = await (await stage.reader(readers[kind])).newPage();
    await page.goto("/");
    return () => page.context().close();
  });
  beforeEach(async () => {
    slug = await showNew(page);
  });

  test("the keys after a click go to its place, also across the handover", async () => {
    await press(...(await pointBefore("short", "price")));
    let typed = "red";
    await page.keyboard.type(typed); // outside an editor, these letters are shortcuts
    const isReady = () => page.locator(".lc-editor[data-ready=true]").count();
    // Monaco takes over only at a pause.
    do {
      await page.keyboard.type("x", { delay: 500 });
      typed += "x";
    } while ((await isReady()) === 0);
    await page.keyboard.type("_");
    await expectSaved("short", sources.short.replace("price", `${typed}_price`));
  });

  test.each([
    ["Backspace", "constdouble"],
    ["Enter", "const \ndouble"],
    ["Space", "const  double"],
    ["Shift+A", "const Adouble"],
  ])("%s can be the first key in an exercise", { tags: "deep" }, async (key, expected) => {
    await inEditor(page, "short").open();
    await press(...(await pointBefore("double", "double")));
    await page.keyboard.press(key);
    await expectSaved("double", sources.double.replace("const double", expected));
  });

  test("a click finds its place in a wrapped line and in an empty line", { tags: "deep" }, async () => {
    await press(...(await pointBefore("short", "long")));
    await page.keyboard.type("!");
    await expectSaved("short", sources.short.replace("long", "!long"));
    slug = await showNew(page);
    const [x, y] = await pointBefore("short", "price");
    await press(x, y + 22);
    await page.keyboard.type("!");
    await expectSaved("short", sources.short.replace("(8);\n", "(8);\n!"));
  });

  test.each(["first", "second"])(
    "the clicked line of long code stays under the pointer in the %s editor",
    { tags: "deep" },
    async (which) => {
      if (which === "second") await inEditor(page, "short").open();
      const [x, y] = await pointBefore("long", "line60");
      await press(x, y);
      const line = page.locator(".lc-light-line, .view-line").filter({ hasText: "line60" });
      const distance = async () => Math.abs((await line.boundingBox())!.y + 11 - y);
      const editor = page.locator("#cell-long .lc-editor[data-ready=true]");
      const box = (await editor.boundingBox())!;
      expect(box.y).toBeLessThan(y);
      expect(box.y + box.height).toBeGreaterThan(y);
      expect(await distance()).toBeLessThan(6);
    },
  );

  if (kind === "Monaco")
    test("selecting by a drag or a double click leaves the listing", async () => {
      const selected = () => page.evaluate(() => String(getSelection()).trim());
      const [x, y] = await pointBefore("short", "price");
      await page.mouse.dblclick(x + 10, y);
      await expectNoEditor();
      expect(await selected()).toBe("price");
      await page.mouse.move(x + 70, y);
      await page.mouse.down();
      await page.mouse.move(x + 200, y);
      await page.mouse.up();
      await page.keyboard.press("ControlOrMeta+c");
      await expectNoEditor();
      expect(await selected()).toContain("(8);");
    });
  else
    test("scrolling with a finger leaves the listing", async () => {
      const [x, y] = await pointBefore("long", "line40");
      const before = await page.evaluate(() => scrollY);
      const device = await page.context().newCDPSession(page);
      await device.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
      for (const up of [30, 60, 90])
        await device.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x, y: y - up }] });
      await device.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
      await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(before);
      await expectNoEditor();
    });
});

test("a click and keys before the page's code has arrived are not lost", async () => {
  page = await (await stage.reader(readers.Monaco)).newPage();
  slug = "served";
  const html = renderToString(createElement(Listings, { slug }));
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.addInitScript(earlyTypingScript);
  await page.route("**/listings-page.js", (route) => released.then(() => route.continue()));
  await page.route(`${stage.site}/`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace('id="root">', `$&${html}`) });
  });
  await page.goto("/", { waitUntil: "commit" });
  await page.locator(".lc-imports").waitFor({ state: "attached" });
  await page.locator(".lc-imports").waitFor({ state: "hidden" }); // the styles have arrived
  const point = await pointBefore("short", "price");
  // Chromium may drop or misplace input until it has drawn the scrolled page.
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  );
  await page.mouse.click(...point);
  await page.locator("#cell-short .lc-listing:focus-within").waitFor();
  await page.keyboard.type("a, bb");
  await page.keyboard.press("Backspace");
  release();
  await page.locator(".lc-editor").waitFor();
  await page.keyboard.type(", ");
  await expectSaved("short", sources.short.replace("price", "a, b, price"));
});
