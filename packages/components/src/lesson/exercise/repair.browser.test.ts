/** A reader repairs code in an exercise that names a scene, and in a second round. */
import { serviceHandler } from "@lightcone/base";
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { see } from "../../../test/see.ts";
import { barriers } from "../../../test/barriers.ts";
import { answerWith, repairs } from "../../../test/examples/repairs.ts";
import { openRepairs } from "../../../test/open-repairs.ts";
import { setStage, type Stage, theme } from "../../../test/stage.ts";

let stage: Stage;
beforeAll(async () => {
  stage = await setStage(theme, "repair-page.tsx");
});
afterAll(() => stage.close());

const phone = { viewport: { width: 360, height: 740 } };
const desktop = { viewport: { width: 1280, height: 800 } };

async function open(blocks: readonly string[], device = phone) {
  const { page, cell } = await openRepairs(stage, blocks, device);
  return {
    page,
    cell,
    async check(id: string, copies: number | string) {
      await cell(id).write(answerWith(copies, id));
      await cell(id).button("Check").press("Enter");
    },
    told: (text: string) => page.locator(".lc-scene-caption [aria-live]", { hasText: text }).waitFor(),
  };
}

const buttons = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const ownPicture = (page: Page) => page.locator(".lc-evidence .lc-scene");

test("Check judges an answer and runs its scene, which draws the failure once", async () => {
  const { page, check, told } = await open(["copies", "story"]);
  await check("copies", 5);
  await told("✗ B hears the news 5 times.");
  await page.locator(".lc-scene-verdict").getByText("B is not flooded").waitFor();
  expect(await page.locator(".lc-scene").count()).toBe(1);
  expect(await buttons(page, "Show the lesson’s version").count()).toBe(0);
  const frame = (await page.locator(".lc-exercise").boundingBox())!;
  const scene = (await page.locator(".lc-scene").boundingBox())!;
  expect(Math.abs(scene.y - frame.y - frame.height)).toBeLessThanOrEqual(1);
  expect(await barriers(page)).toEqual([]);

  await check("copies", "");
  await page.locator(".lc-verdict-line", { hasText: "Unexpected" }).waitFor();
  expect(await page.locator(".lc-failure").count()).toBe(0);
  await page.locator("#cell-story [data-old=true]").waitFor();

  await check("copies", 2);
  await told("✓ B hears the news.");
  await page.reload();
  await page.getByText("✓ Solved").waitFor();
  await told("✓ B hears the news.");
});

test("the scene is current when the verdict appears", async () => {
  const { page, check } = await open(["copies", "story"]);
  const atVerdict = page.waitForFunction(() => {
    if (document.querySelector(".lc-verdict-line.lc-passed") === null) return null;
    return { ...document.querySelector<HTMLElement>("#cell-story .lc-output")!.dataset };
  });
  await page.evaluate(() => {
    const run = runChain;
    const nextFrame = () => new Promise(requestAnimationFrame);
    globalThis.runChain = async (request) => {
      await nextFrame().then(nextFrame); // the page is drawn between any two runs
      return run(request);
    };
  });
  await check("copies", 2);
  expect(await (await atVerdict).jsonValue()).toMatchObject({ old: "false", waiting: "false" });
});

test("a scene hides the verdict of older code until it has run the answer, also after a reload", async () => {
  const { page, cell, told } = await open(["copies", "story"]);
  const opacity = () =>
    page.locator(".lc-scene-caption [aria-live]").evaluate((caption) => getComputedStyle(caption).opacity);
  await cell("copies").write(answerWith(2, "copies"));
  await page.locator("#cell-story [data-origin=behind]").waitFor();
  expect(await page.locator("#cell-story [data-behind]").count()).toBe(0);

  await page.reload();
  await page.locator("#cell-story [data-old=true]").waitFor();
  await expect.poll(opacity).toBe("0");
  await cell("copies").button("Check").click();
  await told("✓ B hears the news.");
  await expect.poll(opacity).toBe("1");
});

test("a game that is out of date keeps its goal and its caption, and offers its update", async () => {
  const { page, cell, told } = await open(["tries", "game"]);
  await cell("tries").write(answerWith(2, "tries"));
  await page.locator("#cell-game [data-origin=behind]").waitFor();
  await page.reload();
  await page.locator("#cell-game [data-behind]").waitFor();
  await told("Keep the news from B.");
  const opacity = await page.locator(".lc-scene-caption [aria-live]").evaluate(async (caption) => {
    await Promise.allSettled(caption.getAnimations().map(({ finished }) => finished));
    return getComputedStyle(caption).opacity;
  });
  expect(opacity).toBe("1");
  await cell("game").button("Update it").click();
  await page.locator("#cell-game [data-old=false]").waitFor();
});

test("after a repair, the reader can still win the lesson's version of the game", async () => {
  const { page, cell, check } = await open(["tries", "game"]);
  await check("tries", 2);
  await page.getByText("✓ Solved").waitFor();
  await cell("game").button("Show the lesson’s version").click();
  await cell("game").button("Show yours").waitFor();
  await cell("game").button("Lose a message").click();
  await see(page.locator(".lc-scene-caption [aria-live]")).toContainText("B never hears the news.");
  await see(page.locator(".lc-achievement")).toContainText(/Won|Repaired/);
});

test("Check stays in its place when an edit makes the scene above it higher", async () => {
  const after = Array.from({ length: 40 }, (_, place) => `Paragraph ${place}.`);
  const { page, cell } = await open(["story", "copies", ...after]);
  await page.addStyleTag({ content: "* { overflow-anchor: none }" }); // as in a browser without scroll anchoring
  await cell("copies").write(answerWith(0, "copies"));
  await page.locator(".lc-editor[data-ready=true]").waitFor();
  await page.locator("#cell-story .lc-scene:not(:has(.lc-scene-still))").waitFor();
  const check = cell("copies").button("Check");
  await check.hover();
  const measure = async () => {
    await page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
    return { top: (await check.boundingBox())!.y, height: (await cell("story").root.boundingBox())!.height };
  };
  const before = await measure();
  await page.keyboard.press("Control+A");
  await page.keyboard.insertText(answerWith(2, "copies"));
  await page.locator("#cell-story [data-origin=behind]").waitFor();
  const { top, height } = await measure();
  expect(height).toBeGreaterThan(before.height);
  expect(Math.abs(top - before.top)).toBeLessThanOrEqual(1);
});

test.each([false, true])("the keys that leave the editor show only without touch (%s)", async (hasTouch) => {
  const device = { ...phone, hasTouch };
  const { page, cell } = await open(["copies", "story"], device);
  await cell("copies").write(answerWith(2, "copies"));
  const hint = page.locator(".lc-editor-hint", { hasText: "Tab or Escape leaves the editor." });
  await hint.waitFor({ state: "attached" });
  expect(await hint.isVisible()).toBe(!hasTouch);
});

test("an exception that a service has survived appears at the answer, and not in the scene", async () => {
  const { page, check } = await open(["copies", "story"]);
  await page.evaluate(() => {
    const run = runChain;
    const handlerErrors = [{ node: "A", message: "Error: no lamps", places: [{ cell: "copies", line: 1 }] }];
    globalThis.runChain = async (request) => {
      const result = await run(request);
      if (result.cell !== "story") return result;
      return { ...result, outputs: result.outputs.map((output) => ({ ...output, handlerErrors })) };
    };
  });
  await check("copies", 5);
  await page.locator(".lc-verdict-box .lc-failure", { hasText: "no lamps" }).waitFor();
  expect(await page.locator(".lc-failure").count()).toBe(1);
});

test.each([
  ["is not on the page", ["copies"]],
  ["is further down", ["copies", "Some text.", "story"]],
])("a failure has its own picture if the scene %s", async (_, blocks) => {
  const { page, check } = await open(blocks);
  await check("copies", 5);
  await ownPicture(page).getByText("B hears the news 5 times.").first().waitFor();
});

test("a slider changes the scene's run, but not the run that is judged", async () => {
  const { page, check, told } = await open(["copies", "story"]);
  await page.getByRole("slider", { name: "Delay" }).fill("30");
  await check("copies", 5);
  await told("✗ B hears the news 5 times.");
  await ownPicture(page).waitFor();
});

test("on a desktop, the open editor has the task above it and even a distant scene beside it", async () => {
  const { page, check, told } = await open(["story", "Some text.", "copies"], desktop);
  await check("copies", 5);
  await told("✗ B hears the news 5 times.");
  expect(await page.locator(".lc-scene").count()).toBe(1);
  for (const part of [".lc-task", ".lc-editor", ".lc-verdict-line", ".lc-scene-bar"]) {
    const { y, height } = (await page.locator(`.lc-exercise ${part}`).boundingBox())!;
    expect([part, y >= 0 && y + height <= 800]).toEqual([part, true]);
  }
  await buttons(page, "Done").click();
  await page.locator("#cell-story .lc-scene").waitFor();
});

test("the pane shows the opponent's play instead of the game, until the answer passes", async () => {
  const { page, check } = await open(["tries", "game"], desktop);
  await check("tries", "2 - 1");
  await ownPicture(page).waitFor();
  expect(await page.locator(".lc-scene:visible").count()).toBe(1);
  await check("tries", 2);
  await page.getByText("Correct: all checks pass.").last().waitFor();
  await page.locator(".lc-borrowed .lc-scene").waitFor();
  expect(await page.locator(".lc-scene:visible").count()).toBe(1);
});

test("a low pane shows the verdict, the names and the failing step at once", async () => {
  const { page, check } = await open(["tries", "game"], { viewport: { width: 1280, height: 480 } });
  // A long verdict leaves little room for the picture.
  await page.addStyleTag({ content: ".lc-scene-verdict { min-height: 13rem }" });
  await check("tries", "2 - 1");
  const rows = ownPicture(page).locator(".lc-scene-rows");
  await rows.waitFor();
  await expect.poll(() => rows.evaluate((box) => box.scrollTop)).toBeGreaterThan(0);
  for (const part of [".lc-scene-verdict", ".lc-scene-heads > svg", ".lc-sq-harm", ".lc-scene-bar"])
    await see(ownPicture(page).locator(part).last()).toBeInViewport({ ratio: 0.95 });
});

test("a verdict about another run than the scene's has its own picture", async () => {
  const { page, check, told } = await open(["copies", "story"]);
  await check("copies", 6);
  await told("✗ B hears the news 6 times.");
  await ownPicture(page).getByText("On a quiet day: B never hears the news.").first().waitFor();
});

test("after a syntax error, a low window stays with the code", async () => {
  const { page, check } = await open(["copies", "story"], { viewport: { width: 360, height: 400 } });
  await check("copies", "");
  await page.locator(".lc-verdict-line", { hasText: "Unexpected" }).waitFor();
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  expect((await page.locator(".lc-exercise .lc-editor").boundingBox())!.y).toBeGreaterThanOrEqual(0);
});

test("the variables of an answer with a scene are not called hidden state", async () => {
  const { page, cell } = await open(["copies", "story"]);
  await cell("copies").write(
    "const used = [];\nconst copies = () => 5;\nconst note = (id) => used.push(len(id));",
  );
  await cell("copies").button("Check").click();
  await page.locator(".lc-verdict-box .lc-language-help", { hasText: "has no len" }).waitFor();
  await page.locator(".lc-scene-caption [aria-live]", { hasText: "5 times" }).waitFor();
  expect(await page.getByText("hidden state").count()).toBe(0);
});

test("a won game leads to the exercise that names it, and replays the win against the repair", async () => {
  const { page, check, told } = await open(["game", "tries"]);
  await buttons(page, "Lose a message").click();
  const link = page.getByRole("link", { name: "Go to the exercise" });
  expect(await link.getAttribute("href")).toBe("#exercise-tries");

  await check("tries", "2 - 1");
  await ownPicture(page).getByText("B never hears the news.").first().waitFor();
  expect(await buttons(page, "Attack my code").count()).toBe(0);

  await check("tries", 2);
  await page.getByText("Your repair held.").waitFor();
  await page.locator("#cell-game").scrollIntoViewIfNeeded();
  await told("Your attack no longer works.");
  expect(await page.locator(".lc-achievement").textContent()).toBe("✓ Repaired");
  await check("tries", 1);
  await page.getByText("Repaired earlier").waitFor();
});

test("a game that has been played does not talk over a verdict, until the reader uses it again", async () => {
  const { page, check, told } = await open(["game", "tries"]);
  const game = page.locator("#cell-game");
  const caption = game.locator(".lc-scene-caption [aria-live]");
  await buttons(page, "Lose a message").click();
  await see(caption).toHaveAttribute("aria-live", "polite");

  await check("tries", 2);
  await game.scrollIntoViewIfNeeded();
  await told("Your attack no longer works.");
  expect(await caption.getAttribute("aria-live")).toBe("off");

  await game.getByRole("button", { name: "Back" }).click();
  await see(caption).toHaveAttribute("aria-live", "polite");
});

test("a game shows the end of its own run if a check fails there", async () => {
  const { page, check, told } = await open(["tries", "game"]);
  await check("tries", 0);
  await told("B never hears the news.");
  expect(await ownPicture(page).count()).toBe(0);
  expect(await page.locator(".lc-scene-caption [aria-live]").textContent()).toContain(
    "Your code lost without a move.",
  );
});

test("a second round has its task above the editor, and one button, also after a reload", async () => {
  const { page, cell, check } = await open(["spares", "older"]);
  await buttons(page, "Lose a message").click();
  await buttons(page, "Edit the code").click();
  await cell("spares").root.getByText("Survive a loss.").waitFor();
  await check("spares", 2);
  await page.getByText("The opponent found no attack.").waitFor();
  await page.reload();
  await page.getByText("Won", { exact: false }).first().waitFor();
  await cell("spares").button("Check").waitFor();
  const counts = ["Check", "Run", "Attack my code", "Edit the code"].map((name) =>
    buttons(page, name).count(),
  );
  expect(await Promise.all(counts)).toEqual([1, 0, 0, 0]);
});

test("a second round offers Undo reset", async () => {
  const { page, cell } = await open(["spares", "older"]);
  const spares = cell("spares");
  await buttons(page, "Lose a message").click();
  await spares.write(answerWith(7, "spares"));
  await spares.button("Check").waitFor();
  await spares.choose("Reset");
  await spares.root.locator(".lc-check-bar").getByRole("button", { name: "Undo reset" }).click();
  await expect.poll(spares.code).toBe(answerWith(7, "spares"));
});

test.each([
  ["lacks what the game needs", "const other = 1;"],
  [
    "draws a game of its own",
    `${answerWith(1, "spares")}\n${repairs.cells.find(({ id }) => id === "older")!.source}`,
  ],
])("a second round keeps its Check after code that %s", async (_, source) => {
  const { page, cell, check } = await open(["spares", "older"]);
  await buttons(page, "Lose a message").click();
  await cell("spares").write(source);
  await cell("spares").button("Check").press("Enter");
  await page
    .getByText(/spares is not defined|Your code lost in one move/)
    .first()
    .waitFor();
  await check("spares", 2);
  await page.getByText("The opponent found no attack.").waitFor();
});

test.each([
  [
    "a protocol",
    "onTimer.tell",
    ["At line 2 of the folded code: refuse();", "Called from line 1 of an earlier cell: ask();"],
  ],
  ["a service", serviceHandler, ["At line 1 of an earlier cell: ask();"]],
])("no folded line of %s looks like a line of the reader's code", async (_, handler, lines) => {
  const { page } = await open(["spares", "older"]);
  await page.evaluate((handler) => {
    const run = runChain;
    const callers = [
      { cell: "older", line: 2, code: "refuse();" },
      { cell: "spares", line: 1, code: "ask();" },
    ];
    const during = { handler, node: "A", timeMs: 10, seed: 1, state: "{}", message: null };
    globalThis.runChain = async (request) => {
      const result = await run(request);
      for (const { answer } of result.outputs)
        if (answer?.data.execution) answer.data.exception = { callers, during };
      return result;
    };
  }, handler);
  await buttons(page, "Lose a message").click();
  await see(page.getByRole("list", { name: "Call stack" }).getByRole("listitem")).toHaveText(lines);
});

const farApart = [
  "older",
  ...Array.from({ length: 40 }, (_, place) => `Paragraph ${place}.`),
  "spares",
  "story",
];

test.each([
  ["a small phone", { viewport: { width: 360, height: 640 } }],
  ["a desktop", desktop],
])("on %s, each try of a second round has its code, its verdict and its help in view", async (_, device) => {
  const { page, cell, check } = await open(farApart, device);
  await buttons(page, "Lose a message").click();
  await buttons(page, "Edit the code").click();
  const { root } = cell("spares");
  for (const [copies, verdict] of [
    [0, "Your code lost without a move."],
    ["3 - 2", "Your code lost in one move."],
  ]) {
    await check("spares", copies);
    await root.locator(".lc-opponent").getByText(verdict).waitFor();
    await root.locator(".lc-scene-caption").getByText("B never hears the news.").waitFor();
    for (const part of [".lc-code", ".lc-run", ".lc-stuck-button", ".lc-opponent", ".lc-scene-caption"])
      await see(root.locator(part)).toBeInViewport({ ratio: 0.95 });
  }
  const topOf = async (part: string) => (await root.locator(part).boundingBox())!.y;
  expect(await topOf(".lc-opponent")).toBeLessThan(await topOf(".lc-scene-caption"));
  expect(await page.getByText("Survive a loss.").filter({ visible: true }).count()).toBe(1);
  expect(await barriers(page)).toEqual([]);
});

test("Check brings the game back to the code after the reader has returned it to its place", async () => {
  const { page, cell, check } = await open(farApart);
  await buttons(page, "Lose a message").click();
  await check("spares", 0);
  const verdict = cell("spares").root.locator(".lc-opponent").getByText("Your code lost");
  await verdict.waitFor();
  await cell("older").button("Show it here").click();
  await verdict.waitFor({ state: "detached" });
  await cell("spares").button("Check").click();
  await see(verdict).toBeInViewport();
});

test("a move is the only main button of a game, and the bar stays on the screen after it", async () => {
  const { page } = await open(farApart, { viewport: { width: 360, height: 480 } });
  const game = page.locator("#cell-older");
  await see(game.locator(".lc-scene-main")).toHaveText(["Lose a message"]);
  await buttons(page, "Lose a message").click();
  await buttons(page, "Start again").waitFor();
  await page.evaluate(() => scrollTo(0, 0));
  await see(buttons(page, "Start again")).toBeInViewport({ ratio: 1 });
});
