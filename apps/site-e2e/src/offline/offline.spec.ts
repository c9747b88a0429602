/** Lessons that a reader has opened work after the server has stopped. */
import { expect } from "../course.ts";
import { playOn } from "../hostile/play.ts";
import {
  clearHttpCache,
  clickAndStoreExtras,
  editAndRun,
  expectState,
  goOffline,
  listedAddresses,
  onlyRead,
  storedAddresses,
  test,
} from "./reader.ts";

test("a reader who has only read three lessons can read, edit, run and play them offline @quick", async ({
  course,
  host,
  page,
}) => {
  await onlyRead(course);
  await onlyRead(course, "lessons/first-run/");
  await onlyRead(course, "lessons/opponent/");
  expect((await storedAddresses(page)).join("\n")).not.toMatch(/protocols-raft|search\.json|names\.json/);
  await goOffline(course, host);

  await course.open("glossary/");
  await expect(page.getByRole("heading")).toHaveText("You are offline");
  await expect(page.getByRole("listitem")).toHaveText(["A first run", /^System models/, "The opponent"]);

  await page.getByRole("link", { name: "A first run" }).click();
  const picture = page.getByRole("img", { name: "Two majorities" });
  await picture.scrollIntoViewIfNeeded();
  await expect(picture).toHaveJSProperty("naturalWidth", 160);
  const fonts = await page.evaluate(() =>
    document.fonts.load("italic 1em KaTeX_Math", "n").then(({ length }) => length),
  );
  expect(fonts).toBe(1);

  await course.open();
  await course.cell("gst").run();
  await expect(course.cell("gst").locator.locator("figure svg:visible").first()).toBeVisible();
  await editAndRun(course);
  await expect(course.cell("timeouts").locator.locator(".lc-light-input")).toBeVisible();
  await playOn(page, "").isIsolated();

  const exercise = page.locator("#exercise-tight-timeout");
  await course.cell("tight-timeout").write("const settings = { periodMs: 205, timeoutMs: 81 };");
  await exercise.getByRole("button", { name: "Check" }).click();
  await expect(exercise.locator(".lc-verdict-line")).toHaveText("Correct: all checks pass.");

  await test.step("the search and other modules need a connection", async () => {
    await course.cell("timeouts").write('import { raft } from "lightcone/protocols/raft"; typeof raft;');
    await course.cell("timeouts").run(/^not run yet/);
    await expect(course.cell("timeouts").locator).toContainText("Check your connection");
    await page.getByRole("button", { name: "Search" }).click();
    await expect(page.getByRole("dialog")).toContainText("This could not be loaded.");
  });

  await test.step("a game shows its solution", async () => {
    await course.open("lessons/opponent/");
    const { scene } = course.resultOf("loss");
    await scene.wake();
    await scene.button("Hint").click();
    await scene.button("Show the solution").click();
    await expect(scene.caption).toContainText("That reaches the goal.");
  });
});

test("after one click online, a cell can import another module offline, and the search works", async ({
  course,
  host,
  page,
}) => {
  await onlyRead(course);
  await clickAndStoreExtras(page);
  await goOffline(course, host);
  await course.open("lessons/system-models");
  await course.cell("timeouts").write('import { raft } from "lightcone/protocols/raft"; typeof raft;');
  await course.cell("timeouts").run();
  await expect(course.cell("timeouts").value).toContainText("function");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("dialog").locator("input").fill("quorum");
  await expect(page.getByRole("dialog")).toContainText("A first run");
});

test("Monaco is stored only after a reader has used it, and then works offline", async ({
  course,
  host,
  page,
}) => {
  await onlyRead(course);
  const editor = await listedAddresses(page, "editor");
  const stored = async () => (await storedAddresses(page)).filter((address) => editor.includes(address));
  expect(editor.length).toBeGreaterThan(0);
  expect(await stored()).toEqual([]);

  await editAndRun(course);
  await expect.poll(stored).toHaveLength(editor.length);
  await goOffline(course, host);
  await page.reload();
  const cell = course.cell("gst");
  await cell.write('const count: number = "three";');
  await expect(cell.locator.locator(".squiggly-error").first()).toBeAttached(); // TypeScript's worker has started

  // With one file missing, Monaco must not start at all.
  await page.evaluate(
    async (address) => {
      for (const name of await caches.keys()) await (await caches.open(name)).delete(address);
    },
    editor.find((address) => address.includes("typescript-worker"))!,
  );
  await clearHttpCache(page);
  await page.reload();
  await cell.write("1;");
  await expect(cell.locator.locator(".lc-light-input")).toBeVisible();
});

test.describe("with a data saver", () => {
  test.use({ isLight: true });

  test("only the files for the lesson itself are stored", async ({ course, host, page }) => {
    await onlyRead(course);
    const stored = (await storedAddresses(page)).join("\n");
    expect(stored).toMatch(/protocols-ping\.\w+\.js$/m);
    expect(stored).not.toMatch(/protocols-raft|search\.json|doors\/.*\.json|KaTeX/);
    await goOffline(course, host);
    await page.reload();
    await editAndRun(course);
  });

  test("the search is stored at its first use, and the data of a lesson is there offline", async ({
    course,
    host,
    page,
  }) => {
    await onlyRead(course);
    await page.getByRole("button", { name: "Search" }).click();
    for (const path of ["docs/search.json", "docs/names.json"])
      await expect.poll(async () => (await storedAddresses(page)).join()).toContain(path);
    await goOffline(course, host);
    await page.reload();
    for (const path of [
      "search.json",
      "docs/search.json",
      "docs/names.json",
      "lessons/system-models/notebook.json",
    ])
      expect(await page.evaluate(async (url) => (await fetch(url)).status, host.url + path)).toBe(200);
  });

  test("two courses on one origin keep their own lessons", async ({ course, host, page }) => {
    await host.addRootCourse();
    await onlyRead(course, "/lessons/first-run/");
    await onlyRead(course);
    await onlyRead(course, "/lessons/first-run/");
    await goOffline(course, host);
    await course.open("/map/");
    await expect(page.getByRole("listitem")).toHaveText(["A first run"]);
    await page.getByRole("link", { name: "A first run" }).click();
    await course.cell("rounds").run();
    await course.open("map/");
    await expect(page.getByRole("listitem")).toHaveText([/^System models/]);
    await course.open();
    await editAndRun(course);
  });

  test("a full cache does not break the page, and the lesson is stored when there is space", async ({
    course,
    host,
    page,
  }) => {
    const browser = await page.context().newCDPSession(page);
    const { origin } = new URL(host.url);
    await browser.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 300_000 });
    await course.open();
    await expectState(page, "failed");
    await page.reload();
    await course.cell("gst").run();
    await expectState(page, "failed");
    await browser.send("Storage.overrideQuotaForOrigin", { origin });
    await onlyRead(course);
  });

  test("a page that the browser renders in advance stores nothing until it is shown", async ({
    course,
    page,
  }) => {
    await page.addInitScript(() => {
      if (top !== self) return; // the sandbox may have no service worker
      Object.defineProperty(document, "prerendering", { value: true, writable: true });
      window.requestIdleCallback = (run) => {
        run({ didTimeout: false, timeRemaining: () => 50 });
        return 0;
      };
      navigator.serviceWorker.register = new Proxy(navigator.serviceWorker.register, {
        apply: (...call) => {
          document.documentElement.dataset["registered"] = "";
          return Reflect.apply(...call);
        },
      });
    });
    await course.open();
    await expect(course.cell("timeouts").button("Run")).toBeEnabled();
    await expect(page.locator("html")).not.toHaveAttribute("data-registered");
    await page.evaluate(() =>
      Object.assign(document, { prerendering: false }).dispatchEvent(new Event("prerenderingchange")),
    );
    await expectState(page, "stored");
    await expect(page.locator("html")).toHaveAttribute("data-registered");
  });
});
