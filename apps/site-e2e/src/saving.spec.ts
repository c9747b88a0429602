/** An author saves from the page, with the real `lightcone dev`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Course, expect, saveData, test as base } from "./course.ts";

const lightcone = fileURLToPath(new URL("../../cli/bin/lightcone.mjs", import.meta.url));
const lesson = "lessons/opponent/lesson.mdx";

type Dev = {
  readonly author: Course;
  /** The printed address. */
  readonly address: string;
  readonly read: (file: string) => Promise<string>;
  readonly write: (file: string, text: string) => Promise<void>;
  readonly stop: () => Promise<unknown>;
};

const test = base.extend<{ dev: Dev }>({
  dev: async ({ page }, use) => {
    const folder = await mkdtemp(join(tmpdir(), "course-"));
    await cp(fileURLToPath(new URL("../course/content", import.meta.url)), folder, { recursive: true });
    const read = (file: string) => readFile(join(folder, file), "utf8");
    const write = (file: string, text: string) => writeFile(join(folder, file), text);
    await write(lesson, (await read(lesson)).replaceAll("\n", "\r\n"));

    const env = { ...process.env, LIGHTCONE_DOCS: "globals" };
    const server = spawn(process.execPath, [lightcone, "dev", "--port=0"], { cwd: folder, env });
    const ended = once(server, "exit");
    const stop = () => {
      server.kill("SIGINT");
      return ended;
    };
    let printed = "";
    for (const stream of [server.stdout, server.stderr]) stream.on("data", (text) => (printed += text));
    await expect.poll(() => printed).toContain("The course is at");
    const address = /http:\S+/.exec(printed)![0];
    await page.request.get(address, { maxRedirects: 0 }); // it sets the cookie
    await use({ author: new Course(page, address), address, read, write, stop });
    await stop();
    await rm(folder, { recursive: true, maxRetries: 3 });
  },
});

// One journey, because the server takes longer to start than any of these steps.
test("an author changes a lesson in its file and in its page @quick", async ({ page, dev }) => {
  const { author, read, write } = dev;
  const game = author.cell("loss");
  async function change(before: string, after: string) {
    await write(lesson, (await read(lesson)).replace(before, after));
    await expect(page.locator("main")).toContainText(after.split("\r")[0]!);
  }

  await test.step("a changed file keeps the slide, and does not reopen closed slides", async () => {
    await author.open("lessons/opponent/#slide=title");
    const bar = page.locator(".lc-slide-bar");
    await expect(bar).toBeVisible();
    await page.keyboard.press("End");
    await expect(page).not.toHaveURL(/#slide=title/);
    const address = page.url();
    await change("must tell B", "must bring B");
    expect(page.url()).toBe(address);

    await page.keyboard.press("Escape");
    await expect(bar).toBeHidden();
    await change("must bring B", "must send B");
    expect(page.url()).not.toContain("#");
    await expect(bar).toBeHidden();
  });

  await test.step("a won game outlasts changes of the prose and of other cells, and becomes the solution", async () => {
    await game.scene.wake();
    await game.scene.button("Next").click();
    await game.scene.touch(/News/, "Lose it");
    const save = game.button("Save as the solution");
    await expect(save).toBeVisible();
    for (const [before, after] of [
      ["must send B", "must tell B"],
      ["The network may lose", "A new paragraph.\r\n\r\nThe network may lose"],
      ["boundMs + 1", "boundMs + 2"],
    ] as const) {
      await change(before, after);
      await expect(save).toBeVisible();
    }
    const original = await read(lesson);
    const oldGame = await game.locator.elementHandle();
    await save.dblclick();
    await expect(game.locator.getByText(`Saved to ${lesson}:`)).toBeVisible();
    const solution = '["Lose “News” from A to B"]';
    expect(await read(lesson)).toBe(original.replace('["Lose a message"]', solution));
    // The saved lesson replaces all cells, which would end a selection in the next step.
    await expect.poll(() => oldGame!.evaluate((element) => element.isConnected)).toBe(false);
    await expect(game.locator.locator(".lc-code")).toContainText(solution);
  });

  await test.step("a cell is saved, and a newer file wins over an edit", async () => {
    const original = await read(lesson);
    const cell = author.cell("bound");
    await page.locator("summary", { hasText: "A bound" }).first().click();
    await cell.write("const boundMs: number = 50;");
    await page.keyboard.press("ControlOrMeta+S");
    await expect(cell.locator.getByText(`Saved to ${lesson}:`)).toBeVisible();
    const saved = original.replace("boundMs: number = 45", "boundMs: number = 50");
    expect(await read(lesson)).toBe(saved);
    // The saved lesson arrives, and the editor has the focus again.
    await expect(cell.button("Reset")).toBeHidden();
    await expect(cell.locator.locator(".lc-editor:focus-within")).toBeVisible();

    await cell.write("const boundMs: number = 60;");
    await write(lesson, saved.replace("boundMs: number = 50", "boundMs: number = 70"));
    await expect(cell.locator.getByText("Your unsaved edit is kept")).toBeVisible();
    await expect(cell.locator.locator(".lc-code")).toContainText("70");
    await expect(cell.locator.locator(".lc-diff ins")).toContainText("60");
    await expect(cell.button("Earlier edit")).toBeVisible();
  });

  await test.step("a played game becomes a figure, and Undo restores it", async () => {
    const original = await read(lesson);
    await game.scene.wake();
    await game.scene.button("Lose a message").click();
    await game.button("Replace the game by a figure").click();
    await expect.poll(() => read(lesson)).toContain('drop("A", "B", { nth: 1 }),\r\n');
    await expect(game.locator.getByText(`Saved to ${lesson}:`)).toBeVisible();
    await expect
      .poll(() => read("lessons/opponent/recorded/loss.json"))
      .not.toContain("Can you keep the news");
    await expect(game.locator.locator("[data-save-outcome]")).toBeFocused();
    await game.button("Undo").click();
    await expect.poll(() => read(lesson)).toBe(original);
  });
  expect(author.messages).toEqual([]);
});

test("without the token, a visitor gets what a build publishes, and learns how to get access @quick", async ({
  page,
  dev: { author, address, read, write },
}) => {
  const original = await read(lesson);
  await write(lesson, `${original}\n<div data-slide="notes">\n\nPRIVATE\n\n</div>\n`);
  await expect
    .poll(async () => (await page.request.get(new URL("lessons/opponent/", address).href)).text())
    .toContain("PRIVATE");

  await page.context().clearCookies();
  await author.open("lessons/opponent/");
  const hint = page.getByRole("complementary", { name: "Access for the author" });
  await expect(hint).toContainText("including its token");
  expect(await page.content()).not.toMatch(/PRIVATE|data-blocks|data-offline/);
  const cell = author.cell("courier");
  await cell.write("1234 * 1001;");
  await cell.button("Run").click();
  await expect(cell.locator).toContainText("1235234");
  await page.evaluate(() => void (location.hash = "#slide=title"));
  await expect(page.locator(".lc-slide-bar")).toBeVisible();
  await expect(hint).toBeHidden();
  await page.getByRole("button", { name: "More for these slides" }).click();
  await page.getByText("Return to the lesson (Escape)").click();
  await hint.getByRole("button", { name: "Close" }).click();
  await expect(hint).toBeHidden();

  // With the cookie, a late request of this page would go to the author's server, which lacks the files of a build.
  await page.goto("about:blank");
  expect(author.messages).toEqual([]);
  await page.goto(address);
  await expect(page.locator("script[data-blocks]")).toBeAttached();
  expect(page.url()).toBe(new URL("/", address).href);
  expect(author.messages).toEqual([]);
});

/** The lesson with a slider that its first game depends on. */
const withLatency = (text: string) =>
  text
    .replace(
      "The network may lose a message.",
      '<Slider name="lossMs" label="Latency" min={10} max={20} step={10} value={10} />',
    )
    .replace("sent(10).drawn", "sent(lossMs).drawn");

test("a saved figure is made for the default inputs, names them, and has no end time", async ({ dev }) => {
  const { author, read, write } = dev;
  await write(lesson, withLatency(await read(lesson)));
  await author.open("lessons/opponent/");
  const slider = author.page.getByRole("slider", { name: "Latency" });
  const game = author.cell("loss");
  async function playAndSave() {
    await game.scene.wake();
    await game.scene.button("Lose a message").click();
    await game.button("Replace the game by a figure").click();
  }
  await slider.fill("20");
  await playAndSave();
  const refusal = game.locator.getByText("Reset that input, and play again.");
  await expect(refusal).toBeVisible();
  await slider.fill("10");
  await expect(refusal).toBeHidden();

  await playAndSave();
  await expect(game.locator.getByText("made for the default value of “Latency”")).toBeVisible();
  await expect(game.locator.getByText("also stops at")).toBeHidden();
  expect(await read(lesson)).not.toContain("until:");
  await expect.poll(() => read("lessons/opponent/recorded/loss.json")).not.toContain("Can you keep the news");
  await expect(game.scene.button("Lose a message")).toBeHidden();
});

test("a saved figure names an end time that it needs", async ({ dev: { author, read, write } }) => {
  const endless = withLatency(await read(lesson))
    .replace("(state) => [state, ...", '(state) => [state, setTimer("tell", { afterMs: 30 }), ...')
    .replace("nodes: 2,", "nodes: 2, until: { timeMs: 35 },");
  await write(lesson, endless);
  await author.open("lessons/opponent/");
  await expect(author.page.getByRole("slider", { name: "Latency" })).toBeVisible();
  const game = author.cell("loss");
  await game.scene.wake();
  await game.scene.button("Lose a message").click();
  await game.button("Replace the game by a figure").click();
  const warning = game.locator.getByText("also stops at");
  await expect(warning).toBeVisible();
  const [, timeMs] = /stops at (\d+) ms/.exec(await warning.innerText())!;
  expect(await read(lesson)).toContain(`  until: { timeMs: ${timeMs} },\r\n`);
});

test("a lab on a phone shows the outcome of a save", async ({ page, dev: { author } }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await author.open("labs/set/");
  await page.getByRole("tab", { name: "Code" }).click();
  await page.locator(".lc-editor[data-ready=true] .view-lines").click();
  await page.keyboard.type(" ");
  // A finger does not scroll the button into view, as Playwright would.
  await page.getByRole("button", { name: "Save the starter" }).evaluate((button: HTMLElement) => {
    button.focus({ preventScroll: true });
    button.click();
  });
  // The saved lab arrives.
  await expect(page.getByRole("button", { name: "Reset", exact: true })).toBeHidden();
  const outcome = page.locator("[data-save-outcome=saved]");
  await expect(outcome).toBeFocused();
  await expect(outcome).toBeInViewport({ ratio: 1 });
});

test("a win with an input becomes the solution", async ({ page, dev: { author, read } }) => {
  const original = await read(lesson);
  await author.open("lessons/opponent/");
  const game = author.cell("late");
  await game.scene.wake();
  await page.getByRole("slider", { name: "Delay" }).fill("50");
  await game.button("Save as the solution").click();
  await expect.poll(() => read(lesson)).toBe(original.replace("{ delayMs: 40 }", "{ delayMs: 50 }"));
});

test("an author saves a starter and a solution, and keeps an edit while the server is stopped", async ({
  page,
  dev,
}) => {
  const { author, read, stop } = dev;
  const folder = "lessons/system-models/exercises/tight-timeout";
  await author.open();
  const answer = author.cell("tight-timeout");
  await answer.write("const settings = { timeoutMs: 80, periodMs: 200 };");
  await page.keyboard.press("ControlOrMeta+S");
  await expect(answer.locator.getByText("Not saved. This code passes the checks")).toBeVisible();
  const starter = "const settings = { periodMs: 500, timeoutMs: 41 };";
  await answer.write(starter);
  await answer.button("Save the starter").click();
  await expect.poll(() => read(`${folder}/start.ts`)).toBe(`${starter}\n`);
  // Once the page has the new starter, there is nothing to reset.
  await expect(async () => {
    await answer.locator.locator(".lc-menu-button").press("ArrowDown");
    const items = await answer.locator.getByRole("menuitem", { disabled: false }).allTextContents();
    expect(items).toContain("Open in the workbench");
    expect(items).not.toContain("Reset to the starter");
  }).toPass();
  await answer.edit();

  await answer.button("Edit the solution").click();
  await expect(answer.locator.locator(".lc-code")).toContainText("periodMs: 200");
  const solution = "const settings = { periodMs: 200, timeoutMs: 81 };";
  await answer.write(solution);
  await answer.button("Save the solution").click();
  await expect.poll(() => read(`${folder}/solution.ts`)).toBe(`${solution}\n`);
  expect(await read(`${folder}/start.ts`)).toBe(`${starter}\n`);

  await stop();
  await answer.write(`${solution} 1;`);
  await answer.button("Save the solution").click();
  await expect(answer.locator.getByText("does not answer")).toBeVisible();
});

test("the starter of a lab is saved, but not the code of an opened file", async ({
  page,
  dev: { author, read },
}) => {
  const original = await read("labs/set/start.ts");
  await author.open("labs/set/");
  await page.locator(".lc-editor[data-ready=true] .view-lines").click();
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.type("// New\n");
  await page.keyboard.press("ControlOrMeta+S");
  await expect.poll(() => read("labs/set/start.ts")).toBe(`// New\n${original}`);
  await expect(page.getByRole("button", { name: "Reset", exact: true })).toBeHidden();

  const file = { name: "set.ts", mimeType: "text/plain", buffer: Buffer.from(`// Foreign\n${original}`) };
  await page.locator("input[name=code]").setInputFiles(file);
  await expect(page.getByText("set.ts is in the editor")).toBeVisible();
  await page.getByRole("button", { name: "Save the starter" }).press("Enter");
  await expect(page.getByText("may come from a link or an imported file")).toBeVisible();
});

test("neither a link, nor the code of a cell, nor an embed can save", async ({
  page,
  dev: { author, read },
}) => {
  await page.addInitScript(saveData);
  const original = await read(lesson);
  const work = { id: "courier", source: "1;", inputs: {} };
  await author.open(`lessons/opponent/#work=1.${Buffer.from(JSON.stringify(work)).toString("base64url")}`);
  const cell = author.cell("courier");
  await expect(cell.button("Reset")).toBeVisible();
  await page.reload();
  await cell.button("Save to the lesson").click();
  await expect(cell.locator.getByText("may come from a link")).toBeVisible();

  const change = { from: "const boundMs: number = 45;", to: "1;" };
  const body = JSON.stringify({ lesson: "opponent", id: "bound", part: "cell", change });
  const options = JSON.stringify({ method: "POST", headers: { "Content-Type": "application/json" }, body });
  const address = new URL("/lightcone/blocks", page.url()).href;
  await cell.write(`fetch("${address}", ${options});`);
  await cell.button("Run").click();
  await expect(cell.failure).toContainText("network");

  await author.open("embed/opponent/courier/");
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await expect(page.locator(".lc-editor")).toBeVisible();
  await expect(page.locator("script[data-blocks], .lc-saving")).toHaveCount(0);
  expect(await read(lesson)).toBe(original);
});

test("a built site loads no tools for saving, and its host saves nothing", async ({ course, page }) => {
  const scripts: Promise<string>[] = [];
  page.on("response", (response) => {
    if (response.url().endsWith(".js")) scripts.push(response.text());
  });
  await course.open("lessons/opponent/");
  await course.cell("courier").write("1;");
  await expect(page.locator(".lc-saving")).toHaveCount(0);
  expect((await Promise.all(scripts)).filter((text) => text.includes("lc-saving"))).toEqual([]);
  const answer = await page.request.post(new URL("/lightcone/blocks", page.url()).href, { data: {} });
  expect(answer.status()).toBe(404);
});
