/** Each kind of late download fails once. The page says so, and the next press works. */
import type { Locator, Page, Request } from "@playwright/test";
import { type BadNetwork, type Files, test } from "./bad-network.ts";
import { barriersInBothPalettes } from "./barriers.ts";
import { type Course, expect } from "./course.ts";
import { holdBack } from "./hold-back.ts";
import { button, choose } from "./notebook/notebook.ts";
import { savedEdits } from "./saved-work.ts";

test.use({ isLight: true });

const limitMs = 20_000;
const chunks = /\/chunks\/.*\.js/;
const data = /\/assets\/.*\.json/;

type Step = (course: Course) => Promise<unknown>;

type Kind = {
  readonly path?: string;
  /** Leads to the place, while the network works. */
  readonly before?: Step;
  readonly files: Files;
  /** Without a press, the page asks for the files by itself. */
  readonly press?: Step;
  /** By default, the reader presses the button in the notice. */
  readonly again?: Step | "the same press";
  readonly notice?: (page: Page) => Locator;
  readonly result: string;
};

const usualNotice = (page: Page) => page.getByText("This could not be loaded.").filter({ visible: true });
const pressEnter: Step = ({ page }) => page.keyboard.press("Enter");
const click =
  (name: string | RegExp, within = "body"): Step =>
  ({ page }) =>
    button(page.locator(within), name).first().click();
const exercise = "#exercise-tight-timeout";
const cell = "#cell-timeouts";
const chooseFile =
  (content: object): Step =>
  ({ page }) =>
    page.locator("input[type=file]").setInputFiles({
      name: "work.json",
      mimeType: "application/json",
      buffer: Buffer.from(JSON.stringify(content)),
    });
const wakeGame: Step = (course) => course.resultOf("loss").scene.wake();
const linkedWork = { id: "timeouts", source: "// from a link", inputs: {} };

const kinds = {
  "a verdict": {
    files: "lc-verdict-box",
    press: click("Check", exercise),
    again: "the same press",
    result: ".lc-verdict-line:has-text('Not yet')",
  },
  "the check of an exercise": {
    files: chunks,
    press: click("Check", exercise),
    result: ".lc-verdict-line:has-text('Not yet')",
  },
  "a move": {
    path: "lessons/opponent/",
    before: wakeGame,
    files: chunks,
    press: click("Lose a message"),
    result: "role=button[name='Edit the code']",
  },
  "the code that runs cells": {
    files: chunks,
    press: click("Run", cell),
    result: `${cell} [data-status=done]`,
  },
  "the hints of an exercise": { files: chunks, press: click("Stuck?", exercise), result: "text=Hint 1 of 3" },
  "a menu": {
    files: chunks,
    press: click(/^More/, cell),
    again: ({ page }) => page.evaluate(() => dispatchEvent(new Event("online"))),
    result: "role=menu",
  },
  "the workbench": {
    path: "notebook/",
    before: click("Add code"),
    files: chunks,
    press: click(/workbench/i),
    result: "dialog .lc-editor",
  },
  "the search": { files: "search-excerpt", press: click("Search"), result: ".search-dialog input:focus" },
  "the index of the search": {
    files: /search\.json/,
    async press({ page }) {
      await button(page, "Search").click();
      await page.locator(".search-dialog input").fill("timeout");
    },
    result: ".search-title",
  },
  "the list of shortcuts": {
    before: ({ page }) => page.getByText("Overview", { exact: true }).click(),
    files: chunks,
    press: click("Keyboard shortcuts"),
    result: "dialog kbd",
  },
  "the slides": { files: chunks, press: click("Present"), result: ".lc-slide-bar" },
  "a style sheet": { files: /\.css/, press: click("Present"), result: ".lc-slide-bar" },
  "the form of an import": {
    files: chunks,
    press: chooseFile({}),
    result: ".lc-your-work :text('cannot be imported')",
  },
  "the tasks for a receipt": {
    files: /tasks\.json/,
    press: chooseFile({
      format: "lightcone-receipt",
      version: 1,
      lesson: "system-models",
      exercise: "tight-timeout",
      answer: "// mine",
    }),
    notice: (page) => page.getByText("could not load the course’s tasks"),
    again: "the same press",
    result: "role=button[name='Import']",
  },
  "the view of sources": {
    before: async (course) => {
      await click(/^More/, cell)(course);
      await expect(course.page.getByRole("menu")).toBeVisible();
    },
    files: /\.js/,
    press: ({ page }) => page.getByRole("menuitem", { name: /source/i }).click(),
    result: ".lc-source select",
  },
  "the work in a link": {
    path: `lessons/system-models/#work=1.${Buffer.from(JSON.stringify(linkedWork)).toString("base64url")}`,
    files: "the cell that the link names",
    result: `${cell} :text('// from a link')`,
  },
  "a lesson as a notebook": {
    files: /notebook\.json/,
    press: ({ page }) =>
      choose(page.locator(".lc-your-work .lc-menu-button"), "Open the lesson in a notebook"),
    again: "the same press",
    result: ".lc-block",
  },
  Inspect: {
    path: "lessons/opponent/",
    before: wakeGame,
    files: chunks,
    press: click("Inspect", "#cell-loss"),
    again: "the same press",
    result: ".lc-stage",
  },
  "the help of a second round": {
    path: "lessons/opponent/",
    async before(course) {
      await wakeGame(course);
      await click("Lose a message")(course);
      await click("Edit the code")(course);
    },
    files: data,
    press: click("Stuck?"),
    result: "text=one more copy",
  },
  "a card of the review": {
    path: "review/",
    async before({ page }) {
      await button(page, "Choose lessons to practice").click();
      await page.getByRole("checkbox").first().check();
    },
    files: data,
    press: click("Start"),
    result: "role=button[name='Check']",
  },
  "the check of a lab": {
    path: "labs/set/",
    files: chunks,
    press: click(/^Check/),
    result: ".lc-lab-status :text('Stage 1 fails.')",
  },
  "a drill": {
    path: "lessons/opponent/",
    files: chunks,
    press: click("Check", "#drill-relay"),
    again: "the same press",
    result: ".lc-drill-feedback:has-text('Not checked yet')",
  },
  "the importer of notebooks": {
    path: "notebook/",
    files: chunks,
    press: chooseFile({
      nbformat: 4,
      metadata: {},
      cells: [{ cell_type: "markdown", source: "From a file" }],
    }),
    again: "the same press",
    result: ".lc-block :text('From a file')",
  },
  KaTeX: {
    path: "lessons/opponent/",
    before: (course) =>
      course.cell("late").write('sent(10).drawn({ moves: { "$x^2$": { lose: "News" } } });'),
    files: "KaTeX parse error",
    press: (course) => course.cell("late").run(/up to date/),
    notice: (page) => page.getByTitle("This could not be loaded."),
    again: ({ page }) => page.locator("h1").click(),
    result: ".katex",
  },
  "the checker of histories": {
    path: "check/",
    files: chunks,
    press: click(/./, "[aria-label=Examples]"),
    notice: (page) => page.getByText("Check your connection"),
    again: "the same press",
    result: ".lc-headline:not(:has-text('connection'))",
  },
} satisfies Record<string, Kind>;

/** Opens the page, and disturbs the download until the page says so. */
async function disturb(course: Course, network: BadNetwork, way: "cut" | "hang", kind: Omit<Kind, "result">) {
  const { page } = course;
  const { path, before, files, press, notice = usualNotice } = kind;
  if (way === "hang") await page.clock.install();
  if (press) {
    await course.open(path);
    await expect(page.locator("main button:enabled").first()).toBeAttached();
    await page.waitForLoadState("networkidle");
    await before?.(course);
  }
  const underWay = new Set<Request>();
  page.on("request", (request) => underWay.add(request));
  page.on("requestfailed", (request) => underWay.delete(request));
  page.on("requestfinished", (request) => underWay.delete(request));
  const fault = network[way](files);
  await (press ? press(course) : course.open(path, "domcontentloaded"));
  await expect.poll(() => fault.hits).not.toEqual([]);
  await expect
    .poll(async () => {
      if (way === "hang") await page.clock.fastForward(limitMs); // each other file that arrives extends the limit
      return notice(page).count();
    })
    .toBeGreaterThan(0);
  const isDoomed = (request: Request) => fault.hits.some((hit) => request.url().endsWith(hit));
  /** The next press would join a cut download whose failure is still to come. The bundler repeats requests, so the fault ends first. */
  async function end() {
    fault.end();
    if (way === "cut") await expect.poll(() => [...underWay].filter(isDoomed).length).toBe(0);
  }
  return { ...fault, end };
}

function testRecovery(way: "cut" | "hang", name: keyof typeof kinds, isQuick: boolean) {
  const kind: Kind = kinds[name];
  const { press, again = pressEnter, notice = usualNotice, result } = kind;
  test(`after a ${way}, the next press loads ${name}${isQuick ? " @quick" : ""}`, async ({
    course,
    network,
    page,
  }) => {
    const fault = await disturb(course, network, way, kind);
    // Once the network works, another download may end the notice before a click could reach it.
    if (again === pressEnter) await button(page, "Try again").last().focus();
    await fault.end();
    await (again === "the same press" ? press! : again)(course);
    await expect(page.locator(result).first()).toBeVisible();
    await expect(notice(page)).toHaveCount(0);
  });
}

for (const name of Object.keys(kinds) as (keyof typeof kinds)[])
  testRecovery("cut", name, name === "a verdict" || name === "the index of the search");

for (const name of [
  "the search",
  "the index of the search",
  "a style sheet",
  "the checker of histories",
] as const)
  testRecovery("hang", name, name === "the search");

const exportNotebook: Step = ({ page }) => choose(button(page, "File"), "Jupyter");

const offeredFiles: Record<string, Omit<Kind, "result"> & { readonly press: Step }> = {
  "a lesson as a project": {
    files: /doors\/.*\.json/,
    press: ({ page }) =>
      choose(page.locator(".lc-your-work .lc-menu-button"), "Download the lesson as a project"),
  },
  "a notebook": {
    path: "notebook/",
    before: click("Add code"),
    files: "nbformat_minor",
    press: exportNotebook,
  },
};

for (const [name, kind] of Object.entries(offeredFiles))
  test(`after a cut, the next press exports ${name}`, async ({ course, network, page }) => {
    await (await disturb(course, network, "cut", kind)).end();
    await Promise.all([
      page.waitForEvent("download"),
      (name === "a notebook" ? kind.press : click("Try again"))(course),
    ]);
    await expect(usualNotice(page)).toHaveCount(0);
  });

test("the export of saved work needs no download @quick", async ({ course, network, page }) => {
  await course.open();
  await expect(button(page, "Export all saved work")).toBeEnabled();
  network.cut(/./);
  const [file] = await Promise.all([page.waitForEvent("download"), click("Export all saved work")(course)]);
  expect(file.suggestedFilename()).toMatch(/^lightcone-saved-work/);
});

test("two presses that wait for one download make one notebook", async ({ course, network, page }) => {
  const { files, press, result } = kinds["a lesson as a notebook"];
  const fault = network.hang(files);
  await course.open();
  await press(course);
  await press(course);
  await expect.poll(() => fault.hits).not.toEqual([]);
  fault.release();
  await expect(page.locator(result).first()).toBeVisible();
  expect(await savedEdits(page)).toHaveLength(1);
});

test("the notice of a workbench is visible although its code is folded by then", async ({ course, page }) => {
  const workbench = await holdBack(page, "lc-workbench-dialog");
  await course.open("lessons/scenes/");
  const game = course.cell("game");
  await game.scene.wake();
  await game.button("Code").click();
  await choose(button(game.locator.locator(".lc-bar"), /^More/), "Open in the workbench");
  await game.button("Code").click();
  workbench.fail();
  await button(page.getByRole("dialog"), "Close").click();
  await expect(game.button("Code")).toBeFocused();
});

test("without its recorded choices, a figure runs, and the page asks for them again", async ({
  course,
  network,
  page,
}) => {
  const fault = network.cut(data);
  await course.open("");
  await expect.poll(() => fault.hits).not.toEqual([]);
  await page.getByText("the request is lost", { exact: true }).click();
  await expect(course.cell("payment").locator).toContainText("You paid once.");
  expect(fault.hits.at(-1)).toContain("retry=");
});

test("Stop and Run do not wait for the limit of a script that hangs", async ({ course, network }) => {
  const fault = network.hang("Cell sandbox");
  await course.open();
  await click("Run", cell)(course);
  await expect.poll(() => fault.hits).not.toEqual([]);
  fault.end();
  await click("Stop", cell)(course);
  await course.cell("timeouts").run();
});

test("a button is busy while its dialog loads", async ({ course, network, page }) => {
  const fault = network.hang(kinds["the search"].files);
  await course.open();
  await button(page, "Search").click();
  await expect(page.locator(".search-button")).toHaveAttribute("aria-busy", "true");
  fault.release();
  await expect(page.locator(".search-button")).toHaveAttribute("aria-busy", "false");
});

test("the search keeps what a reader types while it loads @quick", async ({ course, network, page }) => {
  const fault = network.hang(kinds["the search"].files);
  await course.open("");
  await button(page, "Search").click();
  await page.keyboard.type("never mind");
  await page.keyboard.press("Escape");
  await page.keyboard.press("ControlOrMeta+k");
  await page.keyboard.type("a time?");
  await page.keyboard.press("Backspace");
  fault.release();
  const field = page.getByRole("dialog").getByRole("combobox");
  await expect(field).toBeFocused();
  await page.keyboard.type("out");
  await expect(field).toHaveValue("a timeout");
  await expect(page.locator("dialog[open]")).toHaveCount(1);
});

test("a script that arrives after the limit is used without a press", async ({ course, network, page }) => {
  (await disturb(course, network, "hang", kinds["the search"])).release();
  await expect(page.locator(".search-dialog input")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(button(page, "Search")).toBeFocused();
});

test("the notice is accessible, keeps its place during an attempt, and can be closed", async ({
  course,
  network,
  page,
}) => {
  const kind = kinds["the search"];
  await (await disturb(course, network, "cut", kind)).end();
  expect(await barriersInBothPalettes(page)).toEqual([]);
  const place = await button(page, "Try again").boundingBox();
  network.hang(kind.files);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog").getByRole("alert")).toMatchAriaSnapshot("- alert: Loading…");
  expect(await button(page, "Try again").boundingBox()).toEqual(place);
  await page.keyboard.press("Escape");
  await expect(button(page, "Search")).toBeFocused();
});
