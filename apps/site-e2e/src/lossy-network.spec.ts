/** A reader with a phone takes a lesson and two stages of a lab, although one request in five fails. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { Course, expect, withoutServiceWorkers } from "./course.ts";
import { openLossyHost } from "./lossy-host.ts";
import { button } from "./notebook/notebook.ts";
import { expectState } from "./offline/reader.ts";
import { test } from "./real-course.ts";
import { devices } from "./touch/device.ts";

const seeds = (process.env["LIGHTCONE_E2E_SEEDS"] ?? "1,2,3").split(",").map(Number);

const read = (file: string) => readFileSync(join(import.meta.dirname, "../../../content", file), "utf8");
const cap = "lessons/00-first-course/04-cap";

test.use({ ...devices.phone, hasServiceWorker: true });

for (const seed of seeds)
  // The service worker hides most losses from the page, so the page must also manage alone.
  for (const isStoring of [true, false])
    test(`seed ${seed}, ${isStoring ? "with" : "without"} a service worker`, async ({ page, site }) => {
      if (!isStoring) await page.addInitScript(withoutServiceWorkers);
      const host = await openLossyHost(site.url, seed);
      const seen = watch(page);
      const course = new Course(page, host.url);
      try {
        await takeLesson(course);
        if (isStoring) await expectState(page, "stored");
        await takeTwoStages(course);
        if (isStoring) await expectState(page, "stored");
      } finally {
        host.close();
        console.log(
          `${host.dropped.length} of ${host.requested.length} requests were dropped; the page saw ${seen.failed.length} fail.`,
        );
      }
      expect(seen.pages).toEqual([`${host.url}lessons/cap/`, `${host.url}labs/shop/`]);
      expect(
        seen.failed.filter((path) => host.dropped.includes(path)),
        "losses that reached the page",
      ).not.toEqual([]);
      expect(seen.errors, "uncaught errors").toEqual([]);
    });

function watch(page: Page) {
  const seen = { pages: [] as string[], failed: [] as string[], errors: [] as string[] };
  page.on("domcontentloaded", () => seen.pages.push(page.url().replace(/#.*/, "")));
  page.on("requestfailed", (request) => {
    if (request.failure()?.errorText !== "net::ERR_ABORTED")
      seen.failed.push(new URL(request.url()).pathname);
  });
  page.on("pageerror", ({ message }) => seen.errors.push(message));
  return seen;
}

/** Waits for an effect. The reader presses again only while this part of the page says that a download has failed. */
async function insist(
  part: Locator,
  effect: Locator,
  pressAgain: (message: Locator) => Promise<void>,
): Promise<void> {
  const message = part
    .getByText(/could not be loaded/)
    .filter({ visible: true })
    .first();
  const isDone = async () => {
    if (await effect.first().isVisible()) return true;
    const [text] = await message.allInnerTexts();
    if (text === undefined) return false;
    console.log(`The reader presses again after “${text}”`);
    await pressAgain(message).catch(() => {}); // the control may have gone, because the download has arrived
    return false;
  };
  await expect.poll(isDone, { message: String(effect), intervals: [100, 250, 500, 1_000] }).toBe(true);
}

const tapIfThere = (target: Locator) => target.tap({ timeout: 2_000 });

/** Any press repeats the downloads that the page has begun by itself. */
const awaitShown = (part: Locator, content: Locator) => insist(part, content, tapIfThere);

async function press(part: Locator, control: Locator, effect: Locator): Promise<void> {
  await awaitShown(part, control);
  await control.tap();
  await insist(part, effect, async (message) => tapIfThere((await control.isVisible()) ? control : message));
}

async function open(course: Course, path: string): Promise<void> {
  await course.open(path, "domcontentloaded");
  await expect(course.page.locator(".search-button")).toBeEnabled();
  await expect(course.page.locator("link[data-pending]")).toHaveCount(0);
}

async function takeLesson(course: Course): Promise<void> {
  const { page } = course;
  await open(course, "lessons/cap/");
  const { scene, locator: game } = course.resultOf("cut-the-cable");

  await test.step("win the game", async () => {
    const says = (text: string) => scene.caption.filter({ hasText: text });
    await press(
      game,
      scene.button("Cut the link"),
      scene.button("Start again").and(page.locator(":enabled")),
    );
    await press(game, scene.button("Ann moves house"), says("nobody has asked where she lives"));
    await press(game, scene.button("Bob asks B"), says("You win"));
  });

  await test.step("edit and attack", async () => {
    const code = course.cell("read-and-write").locator;
    const editor = code.locator(".lc-light-input");
    await press(game, scene.button("Edit the code"), editor);
    await editor.fill(read(`${cap}/repairs/cut-the-cable/wrong-two-copies.ts`));
    await press(code, button(code.locator(".lc-bar"), "Check"), code.getByText("Your code lost in"));
  });

  await test.step("inspect", () => press(game, scene.button("Inspect"), scene.moment));

  await test.step("answer a question", async () => {
    const question = page.locator("#question-vendor-claims");
    // Playwright scrolls this option to where Inspect has just been, so a tap would be the second half of a double tap.
    await question.getByRole("radio", { name: /Tokyo serves current reads/ }).check();
    await press(question, button(question, "Check"), question.getByText("Correct."));
  });

  await test.step("solve the exercise", async () => {
    const exercise = page.locator("#exercise-may-pay");
    const editor = exercise.locator(".lc-light-input");
    await press(exercise, button(exercise, "Edit"), editor);
    await editor.fill(read(`${cap}/exercises/may-pay/solution.ts`));
    await press(
      exercise,
      button(exercise, "Check"),
      exercise.locator(".lc-verdict-line", { hasText: "Correct: all checks pass." }),
    );
  });
}

async function takeTwoStages(course: Course): Promise<void> {
  const { page } = course;
  await open(course, "labs/shop/");
  const lab = page.getByRole("main");
  const editor = lab.locator(".lc-light-input");
  const pass = (number: number, folder: string) =>
    test.step(`pass stage ${number}`, async () => {
      await awaitShown(lab, lab.locator(".lc-lab-scene [data-step]"));
      await press(lab, lab.getByRole("tab", { name: "Code" }), editor);
      await editor.fill(read(`labs/shop/stages/${folder}/reference.ts`));
      await press(
        lab,
        button(lab, /^Check/),
        lab.locator(".lc-lab-status > p", { hasText: `Stage ${number} passes.` }),
      );
    });
  await pass(1, "01-reliable");
  await button(lab, "Go to stage 2").tap();
  await pass(2, "02-latency");
}
