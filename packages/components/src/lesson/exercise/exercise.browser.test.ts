/** An exercise in its workbench, and as the target of links. */
import type { Locator, Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { readers } from "../../../test/in-editor.ts";
import { readCode } from "../../../test/read-code.ts";
import { addSiteStyles } from "../../../test/site-styles.ts";
import { openLesson, setStage, showNew, type Stage } from "../../../test/stage.ts";
import { fragmentOf } from "@lightcone/session/carried-work";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage("", "exercise-page.tsx", ["sandbox"]);
  ({ page } = await openLesson(await stage.reader()));
});
afterAll(() => stage.close());

test("an open lesson receives one link after another, and checks none of them", async () => {
  await showNew(page);
  const follow = (source: string) =>
    page.evaluate((hash) => void (location.hash = hash), fragmentOf({ id: "double", source, inputs: {} })!);
  await follow("const first = 1;");
  await page.getByText("The work from the link is here").waitFor();
  await follow("const second = 2;");
  await page.getByRole("button", { name: "Use the work from the link" }).click();
  await page.locator(".lc-code", { hasText: "second" }).waitFor();
  expect(await page.locator(".lc-arrival").count()).toBe(1);
  expect(await page.locator(".lc-result").textContent()).toBe("");
});

test("a step continues with the answer to the previous one, by keyboard on a narrow screen", async () => {
  const { page: narrow } = await openLesson(await stage.reader(), "/?what=steps");
  await narrow.setViewportSize({ width: 360, height: 740 });
  const step = narrow.locator(".lc-exercise", { hasText: "Double it again." });
  const offer = step.getByRole("button", { name: "Continue with your answer to “Twice”" });
  const measureTask = () => step.locator(".lc-task").evaluate(({ clientHeight }) => clientHeight);
  const height = await measureTask();
  expect(await offer.count()).toBe(0);

  const link = fragmentOf({ id: "double", source: "const double = (n) => n + n;", inputs: {} })!;
  await narrow.evaluate((hash) => void (location.hash = hash), link);
  await offer.press("Enter");
  const fontOf = (control: Locator) => control.evaluate((element) => getComputedStyle(element).fontFamily);
  expect(await fontOf(offer)).toBe(await fontOf(step.locator(".lc-run")));
  await step.locator(".lc-code", { hasText: "n + n" }).waitFor();
  expect(await offer.and(narrow.locator(":focus")).isDisabled()).toBe(true);
  expect(await measureTask()).toBe(height);
  expect(await narrow.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  await step.getByText("Saved").waitFor();
  await narrow.reload();
  await step.locator(".lc-code", { hasText: "n + n" }).waitFor();
  expect(await offer.count()).toBe(0);
  await step.getByRole("button", { name: "More actions for Again" }).click();
  await narrow.getByRole("menuitem", { name: "Reset" }).click();
  await step.locator(".lc-code", { hasText: "double(3)" }).waitFor();
  await offer.waitFor();
  await narrow.close();
});

test("a wide workbench shows the task, the code and the result together", async () => {
  await showNew(page);
  await page.getByRole("button", { name: "More actions for Twice" }).click();
  await page.getByRole("menuitem", { name: "Open in the workbench" }).click();
  const workbench = page.getByRole("dialog");
  await workbench.getByRole("button", { name: "Check" }).click();
  await workbench.getByText("Output of your code").waitFor();
  const boxOf = async (name: string) =>
    (await workbench.getByRole("region", { name, exact: true }).boundingBox())!;
  const [task, code, result] = await Promise.all([boxOf("Task"), boxOf("Code"), boxOf("Result")]);
  expect(code.y).toBeCloseTo(task.y + task.height, 0);
  expect(code.height).toBeGreaterThan(task.height);
  expect(result.x).toBeGreaterThan(task.x + task.width);
  expect(result.height).toBeCloseTo(task.height + code.height, 0);
});

test.each([
  ["english", "Not yet: The check fails."],
  ["spanish", "Todavía no: La comprobación falla."],
  ["partial", "The check fails."],
])("a verdict has one language, and a screen reader gets one node: %s", async (name, headline) => {
  await showNew(page, name);
  await page.locator(".lc-run").click();
  const spoken = page.locator(".lc-verdict-box > [role=status]", { hasText: "It is odd." });
  expect((await spoken.textContent())!.trim()).toBe(`${headline} It is odd.`);
  expect(await spoken.evaluate(({ childNodes }) => childNodes.length)).toBe(1);
});

test.each([
  ["spanish", "Editar", /^Código de /, "es"],
  ["partial", "Edit", /^Code of /, "en"],
])("the name of the editor is marked with its language: %s", async (course, edit, name, lang) => {
  await showNew(page, course);
  await page.getByRole("button", { name: edit, exact: true }).click();
  expect(await page.getByRole("textbox", { name }).getAttribute("lang")).toBe(lang);
});

const button = (name: string) => page.getByRole("button", { name, exact: true });

test("a short answer stays in the column, and its result comes into view", async () => {
  await showNew(page);
  await page.locator(".lc-task").evaluate((task) => (task.style.minHeight = "100vh"));
  await page.locator(".lc-run").click();
  const distanceBelowWindow = () =>
    page.locator(".lc-evidence").evaluate((frame) => frame.getBoundingClientRect().bottom - innerHeight);
  await expect.poll(distanceBelowWindow).toBeLessThanOrEqual(0);
  await button("Edit").click();
  await page.locator(".lc-editor[data-ready=true]").waitFor();
  expect(await page.locator("[data-beside]").count()).toBe(0);
});

test("beside a result, the solution hides nothing of the task, and Reset closes it", async () => {
  await showNew(page, "long");
  await page.locator(".lc-run").click();
  await page.locator("[data-beside]").waitFor();
  await button("Stuck?").click();
  await button("Show the solution").click();
  expect(await page.locator(".lc-task").evaluate((task) => task.scrollHeight - task.clientHeight)).toBe(0);
  await button("Edit").click();
  await page.locator(".lc-light-input").fill("// Mine");
  expect(await button("Edit").isVisible(), "Orca needs the button that had the focus").toBe(true);
  await button("More actions for Twice").click();
  await page.getByRole("menuitem", { name: "Reset to the starter" }).click();
  await expect.poll(() => page.locator(".lc-stuck").count()).toBe(0);
});

test("Reset stops a check, and Undo reset brings the edit back", async () => {
  await showNew(page);
  await button("Edit").click();
  await page.locator(".lc-light-input").fill("const double = 1;\nfor (;;) {}");
  await page.locator(".lc-run").click();
  await button("Stop").waitFor();
  await button("More actions for Twice").click();
  await page.getByRole("menuitem", { name: "Reset to the starter" }).click();
  await button("Undo reset").waitFor();
  expect(await button("Stop").count()).toBe(0);
  await page.locator(".lc-verdict-line", { hasText: "You stopped the check." }).waitFor();
  expect(await page.getByText("This result is for an earlier version").count()).toBe(0);

  await button("Undo reset").press("Enter");
  await expect.poll(() => readCode(page.locator(".lc-light-input"))).toContain("for (;;) {}");
  expect(await button("Undo reset").count()).toBe(0);
  expect(await page.locator(":focus").textContent()).toBe("More");
});

test.each([
  ["english", "Reset to the starter", "Undo reset"],
  ["german", "Auf die Vorlage zurücksetzen", "Änderungen zurückholen"],
  ["spanish", "Restablecer el código inicial", "Recuperar mis cambios"],
])(
  "at 360 pixels, Reset and its undoing neither wrap the bar nor move Check: %s",
  async (name, reset, undo) => {
    const reader = await stage.reader(readers.light);
    onTestFinished(() => reader.close());
    const { page: phone, edits } = await openLesson(reader, `/?what=${name}`);
    await addSiteStyles(phone);
    const bar = phone.locator(".lc-bar");
    const undoReset = bar.getByRole("button", { name: undo });
    const measureBar = async () => {
      const [box, check] = await Promise.all([bar.boundingBox(), bar.locator(".lc-run").boundingBox()]);
      return { height: box!.height, checkLeft: check!.x, checkTop: check!.y - box!.y };
    };
    const untouched = await measureBar();
    await bar.locator(".lc-edit").tap();
    await phone.locator(".lc-light-input").fill("const double = 1; // Mine\nfor (;;) {}");
    await bar.locator(".lc-status").waitFor();
    expect(await measureBar(), "with an edit").toEqual(untouched);
    await bar.locator(".lc-run").tap();
    await bar.locator(".lc-run:not([aria-keyshortcuts])").waitFor();
    expect(await measureBar(), "with Stop").toEqual(untouched);

    await bar.locator(".lc-menu-button").tap();
    await phone.getByRole("menuitem", { name: reset }).tap();
    await undoReset.waitFor();
    expect(await measureBar(), "with an open editor").toEqual(untouched);

    await expect.poll(edits).toMatchObject([{ isAside: true }]);
    await phone.reload();
    await addSiteStyles(phone);
    await undoReset.waitFor();
    expect(await measureBar(), "beside Edit").toEqual(untouched);
    await undoReset.tap();
    await phone.locator(".lc-code", { hasText: "// Mine" }).waitFor();
    expect(await measureBar(), "with the edit again").toEqual(untouched);
  },
);

describe("on a phone", () => {
  let phone: Page;
  beforeAll(async () => {
    ({ page: phone } = await openLesson(await stage.reader(readers.light)));
  });
  const hasFocus = (element: Locator) => element.evaluate((each) => each === document.activeElement);
  async function openWorkbench() {
    await showNew(phone);
    await phone.getByRole("button", { name: "More actions for Twice" }).tap();
    await phone.getByRole("menuitem", { name: "Open in the workbench" }).tap();
    await phone.getByRole("tab", { name: "Code" }).tap();
    return phone.getByRole("dialog");
  }
  async function expectUndoIn(part: Locator) {
    const editor = part.locator(".lc-light-input");
    await editor.selectText();
    await editor.press("Backspace");
    await expect.poll(() => readCode(editor)).toBe("");
    await part.getByRole("button", { name: "Undo the last edit" }).tap();
    await expect.poll(() => readCode(editor)).toContain("double(3)");
    expect(await hasFocus(editor)).toBe(true);
  }

  test("Edit becomes Undo, which leaves the focus in the editor", async () => {
    await showNew(phone);
    const button = (await phone.getByRole("button", { name: "Edit", exact: true }).elementHandle())!;
    await button.tap();
    await expectUndoIn(phone.locator(".lc-exercise"));
    expect(await button.textContent(), "Orca needs the button that had the focus").toBe("Undo");
  });

  test("a workbench has Undo too", async () => expectUndoIn(await openWorkbench()));

  test("the menu has Redo while the editor is open", async () => {
    await showNew(phone);
    await phone.getByRole("button", { name: "More actions for Twice" }).tap();
    await phone.getByRole("menu").waitFor();
    expect(await phone.getByRole("menuitem", { name: "Redo" }).count()).toBe(0);
    await phone.keyboard.press("Escape");
    await phone.getByRole("button", { name: "Edit", exact: true }).tap();
    await expectUndoIn(phone.locator(".lc-exercise"));
    await phone.getByRole("button", { name: "More actions for Twice" }).tap();
    await phone.getByRole("menuitem", { name: "Redo" }).tap();
    await expect.poll(() => readCode(phone.locator(".lc-light-input"))).toBe("");
  });

  test("a workbench has Redo above its code", async () => {
    const workbench = await openWorkbench();
    const editor = workbench.locator(".lc-light-input");
    await expectUndoIn(workbench);
    await workbench.getByRole("button", { name: "Redo" }).tap();
    await expect.poll(() => readCode(editor)).toBe("");
    expect(await hasFocus(editor)).toBe(true);
  });

  test("after an edit, a pass begins by saying that it is old, and is no longer green", async () => {
    await showNew(phone, "easy");
    await phone.locator(".lc-run").tap();
    const readColors = () =>
      phone
        .locator(".lc-verdict-box :is(.lc-passed, .lc-finding-mark)")
        .evaluateAll((all) => all.map((each) => getComputedStyle(each).color));
    await phone.locator(".lc-verdict-line.lc-passed").waitFor();
    const [green] = await readColors();
    await phone.getByRole("button", { name: "Edit", exact: true }).tap();
    await phone.locator(".lc-light-input").fill("// Mine");
    await phone.getByText("This result is for an earlier version").waitFor();
    const [first, second] = await phone.locator(".lc-verdict-box > p").allTextContents();
    expect(first).toBe("This result is for an earlier version of your code.");
    expect(second).toBe("Correct: all checks pass.");
    expect(await readColors()).not.toContain(green);
  });

  test("only in a short window does the editor of a workbench grow while it has the focus", async () => {
    const workbench = await openWorkbench();
    const editor = workbench.locator(".lc-editor");
    const tall = await editor.boundingBox();
    await editor.tap();
    expect(await editor.boundingBox()).toEqual(tall);

    await phone.setViewportSize({ width: 360, height: 400 });
    await expect.poll(async () => (await editor.boundingBox())!.height).toBeGreaterThan(260);
    await workbench.getByRole("button", { name: "Check" }).tap();
    expect(await workbench.getByRole("tab", { selected: true }).textContent()).toBe("Result");
    expect(await hasFocus(workbench.locator(".lc-light-input"))).toBe(false);
  });
});

test("the receipt of a solved exercise is in its menu", async () => {
  await showNew(page, "easy");
  await page.locator(".lc-run").click();
  await page.locator(".lc-solved[data-solved=true]").waitFor();
  expect(await button("Download receipt").count()).toBe(0);
  await button("More actions for Twice").click();
  await page.getByRole("menuitem", { name: "Download receipt" }).click();
  await page.keyboard.type("Zoë");
  expect(await page.getByLabel("Your name").inputValue()).toBe("Zoë");
  const downloading = page.waitForEvent("download");
  await page.keyboard.press("Enter");
  expect((await downloading).suggestedFilename()).toContain("double");
});

test("a quiz allows a second try, also after a reload, and keeps the first answer for Review", async () => {
  const lesson = await showNew(page);
  const quiz = page.locator(".lc-quiz");
  const reasons = () => quiz.locator(".lc-option .lc-why").allTextContents();
  async function answer(name: string) {
    await quiz.getByRole("radio", { name }).check();
    await quiz.locator(".lc-check").press("Enter");
  }
  await answer("1");
  await page.keyboard.press("Enter"); // the same answer does not use the second try
  await expect.poll(() => savedAnswers(lesson)).toEqual({ even: [0] });
  await page.reload();
  await expect.poll(reasons).toEqual(["About 1"]);
  await answer("2");
  await expect.poll(() => savedAnswers(lesson)).toEqual({ even: [0], "second-try.even": [1] });
  await page.reload();
  await expect.poll(reasons).toEqual(["About 2"]);

  await button("Answer again").click();
  await answer("3");
  expect(await reasons()).toEqual(["About 3"]);
  await button("Show the answer").press("Enter");
  expect(await reasons()).toEqual(["About 2", "About 3"]);
  expect(await page.locator(":focus").textContent()).toBe("Answer again");
});

const savedAnswers = (slug: string) =>
  page.evaluate(async (lesson) => {
    const resultOf = (request) =>
      new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await resultOf(indexedDB.open("lightcone"));
    const rows = await resultOf(database.transaction("answers").objectStore("answers").getAll());
    database.close();
    return Object.fromEntries(
      rows.filter((row) => row.lesson === lesson).map(({ id, answer }) => [id, answer]),
    );
  }, slug);
