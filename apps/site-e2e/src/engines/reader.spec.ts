/** The main things that a reader does, in every engine. The specs outside this folder test their details in Chromium. */
import { readFileSync } from "node:fs";
import { expect, test } from "./fixtures.ts";
import { shortcutKey, type Tab, type Target } from "./tab.ts";

const inLesson = (path: string) =>
  readFileSync(new URL(`../../course/content/lessons/system-models/${path}`, import.meta.url), "utf8");

/** Waits until the database has an edit or an answer that contains this text. */
const expectSaved = (tab: Tab, store: "edits" | "answers", text: string) =>
  expect.poll(() => tab.driver.evaluate(savedIn, store)).toContain(text);

/** Runs in the page. It never creates the database. */
const savedIn = (store: string) =>
  new Promise<string>((resolve) => {
    const opening = indexedDB.open("lightcone(/)");
    opening.onupgradeneeded = () => opening.transaction!.abort();
    opening.onerror = (event) => {
      event.preventDefault(); // Firefox would report the abort as an uncaught error
      resolve("");
    };
    opening.onsuccess = () => {
      const asking = opening.result.transaction(store).objectStore(store).getAll();
      asking.onsuccess = () => resolve(JSON.stringify(asking.result));
      opening.result.close();
    };
  });

/** Clicks these controls, and returns the file that the last one offers. WebDriver cannot read the folder of downloads. */
async function offeredBy(tab: Tab, ...controls: readonly Target[]): Promise<{ name: string; text: string }> {
  type Offering = { offered?: Promise<{ name: string; text: string }> };
  await tab.driver.evaluate(() => {
    const create = URL.createObjectURL.bind(URL);
    const blobs = new Map<string, Blob>();
    URL.createObjectURL = (blob) => {
      const url = create(blob);
      blobs.set(url, blob as Blob);
      return url;
    };
    (window as Offering).offered = new Promise((resolve) => {
      HTMLAnchorElement.prototype.click = function () {
        resolve(
          blobs
            .get(this.href)!
            .text()
            .then((text) => ({ name: this.download, text })),
        );
      };
    });
  });
  for (const control of controls) await tab.click(control);
  return tab.driver.evaluate(() => (window as Offering).offered!);
}

test.describe("a reader", () => {
  test.beforeEach(({ tab }) => tab.open());

  test("types in the full editor, sees a type error, and runs the cell", async ({ tab }) => {
    const { driver } = tab;
    await tab.press("after-gst", "Edit");
    await tab.count("#cell-after-gst .monaco-editor.focused").toBe(1);
    await driver.press(shortcutKey, "a");
    await driver.type("6 * true;");
    await tab.text("#cell-after-gst .view-lines").toBe("6 * true;");
    await tab.count("#cell-after-gst .squiggly-error").toBeGreaterThan(0);
    await driver.press(shortcutKey, "a");
    await driver.type("6 * 7;");
    await driver.press(shortcutKey, "Enter");
    await tab.output("after-gst").toBe("42");
  });

  test("types in the light editor, finds the edit after a reload, exports it, and resets it", async ({
    tab,
  }) => {
    const [recorded] = await tab.texts("#cell-after-gst .lc-output");
    await tab.saveData();
    await tab.press("after-gst", "Edit");
    await tab.count("#cell-after-gst .lc-light-input:focus").toBe(1);
    await tab.driver.press(shortcutKey, "a");
    await tab.driver.type("6 * 7;");
    await tab.press("after-gst", "Run");
    await tab.output("after-gst").toBe("42");
    await expectSaved(tab, "edits", "6 * 7;");

    await tab.reload();
    await tab.text("#cell-after-gst .lc-code").toContain("6 * 7;");
    expect((await offeredBy(tab, [".lc-your-work button", "Export all saved work"])).text).toContain(
      '"6 * 7;"',
    );

    await tab.press("after-gst", "Reset");
    await tab.text("#cell-after-gst .lc-code").toContain("const erredFor");
    await tab.run("after-gst");
    await tab.output("after-gst").toBe(recorded);
  });

  test("cannot press Run after a reload before the page reacts to it", async ({ tab }) => {
    await tab.driver.reload();
    const deaf = await tab.driver.evaluate(
      () =>
        [...document.querySelectorAll(".lc-run:enabled")].filter(
          (run) => !Object.keys(run).some((key) => key.startsWith("__reactProps")),
        ).length,
    );
    expect(deaf).toBe(0);
    await tab.run("after-gst");
  });

  test("is asked to keep a copy of an edit only in WebKit", async ({ tab, engine }) => {
    await tab.saveData();
    await tab.enter("after-gst", "6 * 7;");
    await expectSaved(tab, "edits", "6 * 7;");
    await tab.count(".lc-reminder[role=region]").toBe(engine === "webkit" ? 1 : 0);
  });

  test("stops a run, and the next one works", async ({ tab }) => {
    await tab.saveData();
    await tab.enter("after-gst", 'console.log("begun"); for (;;);');
    await tab.output("after-gst").toContain("begun");
    await tab.press("after-gst", "Stop");
    await tab.status("after-gst").toMatch(/^stopped/);
    await tab.enter("after-gst", "6 * 7;");
    await tab.output("after-gst").toBe("42");
  });

  test("moves a slider, and its cell follows", async ({ tab }) => {
    await tab.driver.evaluate(() =>
      document.querySelector<HTMLElement>("#cell-gst .lc-input [type=range]")!.focus(),
    );
    for (let step = 0; step < 3; step++) await tab.driver.press("ArrowLeft");
    await tab.output("gst").toContain("GST at 375 ms");
  });

  test("fails an exercise, and then solves it", async ({ tab }) => {
    await tab.saveData();
    const verdictOn = async (answer: string) => {
      await tab.write("vote-once", inLesson(`exercises/vote-once/${answer}.ts`));
      await tab.click(["#exercise-vote-once button", "Check"]);
    };
    const verdict = () => tab.text("#exercise-vote-once .lc-verdict-line");
    await verdictOn("wrong-votes-twice");
    await verdict().toMatch(/^Not yet/);
    await tab.text("#exercise-vote-once .lc-feedback").toContain("counted by two candidates");
    await tab.write(
      "vote-once",
      `Array.prototype.push = () => 0;\n${inLesson("exercises/vote-once/solution.ts")}`,
    );
    await tab.click(["#exercise-vote-once button", "Check"]);
    await tab.text("#exercise-vote-once").toMatch(/TypeError.*read.?only/);
    await verdictOn("solution");
    await verdict().toBe("Correct: all checks pass.");
  });

  test("makes a prediction, which uncovers the output and is saved", async ({ tab }) => {
    await tab.count("#cell-three-networks .lc-cover").toBe(1);
    await tab.click(["#question-who-errs label", "In the asynchronous and"]);
    await tab.click(["#question-who-errs button", "Check"]);
    await tab.click(["#cell-three-networks button", "Show the explanation"]);
    await tab.text("#cell-three-networks .lc-quiz-verdict").toContain("Correct.");
    await tab.count("#cell-three-networks .lc-cover").toBe(0);
    await expectSaved(tab, "answers", "who-errs");
    await tab.reload();
    await tab.text("#cell-three-networks .lc-quiz-verdict").toContain("Correct.");
  });

  test("loses a message in a diagram, and saves the picture", async ({ tab }) => {
    await tab.saveData();
    await tab.press("slow-or-dead", "Inspect");
    await tab.press("slow-or-dead", "More tools");
    const cell = "#cell-slow-or-dead";
    await tab.click(`${cell} [data-event='9']`);
    await tab.click([`${cell} button`, "Lose"]);
    await tab.text(`${cell} .lc-scene-aside`).toContain("messages get lost");
    await tab.click([`${cell} button`, "Compare with"]);
    await tab.text(`${cell} .lc-faults`).toContain("is lost");
    await tab.count(`${cell} .lc-event.lc-is-gone`).toBeGreaterThan(0);

    const { name, text } = await offeredBy(tab, `${cell} [aria-label='Save this execution']`, [
      "[role=menuitem]",
      "Picture",
    ]);
    expect(name).toBe("ping-5.svg");
    expect(text).toMatch(/<svg[^]+<\/svg>/);
  });
});

test("a reader steps through a scene, and loses a message in it", async ({ tab }) => {
  const cell = "#cell-relay";
  const caption = () => tab.text(`${cell} .lc-scene-caption`);
  await tab.open("lessons/scenes/");
  await tab.press("relay", "Next");
  await caption().toBe("The run begins with A, B and C.");
  await tab.press("relay", "Next");
  await caption().toBe("A tells B.");
  await tab.click(`${cell} [data-kind=message]`);
  await tab.click(["[role=menuitem]", "Lose it"]);
  await caption().toBe("The run ends differently for B and C.");
});

test("a reader searches the course, and opens a result", async ({ tab }) => {
  await tab.open("lessons/first-run/");
  await tab.click(".search-button");
  await tab.count(".search-field input:focus").toBe(1);
  await tab.driver.type("system models");
  // `tab.click` would ask the page about the click while that page is leaving.
  await tab.driver.clickAt(await tab.pointOf("[role=option][href$='/lessons/system-models/']"));
  await expect(() => tab.text("h1").toBe("System models")).toPass(); // a page that is leaving answers no question
});
