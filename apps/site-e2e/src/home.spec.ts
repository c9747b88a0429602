import { expect, test } from "./course.ts";
import { savedAnswers, savedSections } from "./saved-work.ts";

const outcome = ".opening .lc-scene-caption";

test("the execution on the home page follows the choice, and its program and a path can be opened @quick", async ({
  course,
  page,
}) => {
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(request.url()));
  await course.open("");
  await expect(page.locator(outcome)).toContainText("You paid twice.");
  const choices = page.getByRole("group", { name: "What goes wrong?" });
  await expect(choices.getByRole("radio").first()).toBeEnabled();
  expect(loaded.filter((url) => url.includes("/generated/"))).toEqual([]);

  await expect(page.locator(".home-figure .lc-scene .lc-controls")).toBeVisible();

  const subject = page.getByRole("link", { name: "Time & <failures>" });
  await expect(subject).toBeInViewport();
  await expect(subject).toHaveAttribute("href", "/lessons/system-models/");

  await choices.getByText("the request is lost").click();
  await expect(page.locator(outcome)).toContainText("You paid once.");

  const cell = course.cell("payment");
  await expect(cell.button("Run")).toBeHidden();
  await cell.button("Code").click();
  await expect(cell.button("Run")).toBeVisible();
  await expect(cell.button("Edit")).toBeVisible();

  await expect(page.locator(".home-head").getByRole("link")).toHaveText(["Start the course"]);
  await expect(page.locator(".home-paths .path").first()).toBeHidden();
  await page.getByRole("heading", { name: "Paths through the course" }).click();
  await page.locator(".home-paths .path summary").first().click();
  await expect(page.locator(".home-paths li a").first()).toBeVisible();
});

test("an anchor opens its fold, and print shows all folds @quick", async ({ course, page }) => {
  const lesson = page.locator(".home-contents").getByRole("link", { name: "System models" });
  const stepOfPath = page.locator(".home-paths li a").first();
  const fold = () => page.locator(".home-part > summary").click();

  await course.open("#paths");
  await expect(page.locator(".home-paths .path").first()).toBeInViewport();
  await expect(lesson).toBeVisible(); // a small course does not fold its lessons

  await fold();
  await expect(lesson).toBeHidden();
  await page.emulateMedia({ media: "print" });
  for (const link of [lesson, stepOfPath])
    expect(await link.evaluate((element) => element.checkVisibility())).toBe(true);
  await page.emulateMedia({ media: "screen" });

  await course.open("#part:1");
  await expect(lesson).toBeInViewport();
  await fold();
  await course.open("#contents");
  await expect(lesson).toBeInViewport();

  await course.open(`#${await page.locator(".home-paths ol").first().getAttribute("id")}`);
  await expect(stepOfPath).toBeInViewport();
});

test("Back and a reload return to an open path, and a new visit starts with closed folds @quick", async ({
  course,
  page,
}) => {
  const step = page.locator(".home-paths li a").first();
  await course.open("");
  await page.getByRole("heading", { name: "Paths through the course" }).click();
  await page.locator(".home-paths .path summary").first().click();
  await step.click();
  await expect(page).toHaveURL(/lessons/);
  await page.goBack();
  await expect(step).toBeInViewport();
  await page.reload();
  await expect(step).toBeInViewport();

  await course.open();
  await course.open("");
  await expect(page.getByRole("radio", { name: "nothing" })).toBeEnabled();
  await expect(step).toBeHidden();
});

test("the home page answers a choice while the sandbox is still loading", async ({ course, page }) => {
  await page.route("**/generated/**", () => {});
  await course.open("");
  await expect(page.getByRole("radio", { name: "nothing" })).toBeEnabled();
  await page.getByRole("group", { name: "What goes wrong?" }).getByText("nothing").click();
  const output = page.locator("#cell-payment .lc-output");
  await expect(output).toContainText("You paid once.");
  await expect(output).toHaveAttribute("data-old", "false");
});

test("choices by keyboard are still there on the next visit", async ({ course, page }) => {
  await course.open("");
  const chosen = page.getByRole("radio", { name: "the answer is lost" });
  await expect(chosen).toBeEnabled();
  await chosen.focus();
  await page.keyboard.press("ArrowRight");
  await expect(page.getByRole("radio", { name: "the answer is late" })).toBeChecked();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await expect(page.locator(outcome)).toContainText("You paid once.");
  await expect.poll(async () => (await savedAnswers(page)).length).toBe(2); // the choice and the switch
  await page.reload();
  await expect(page.locator(outcome)).toContainText("You paid once.");
});

test("a returning reader continues at the last change, and nothing on the page moves", async ({
  course,
  page,
}) => {
  await course.open("");
  const home = page.url();
  const begin = page.getByRole("link", { name: "Start the course" });
  const inContents = page.locator(".home-contents li").filter({ hasText: "Continue here" });
  await expect(begin).toBeVisible();
  await expect(inContents).toHaveCount(0);

  await course.open();
  // Scrolling saves a place too, which must come before the answer.
  await page.locator("#question-strength").scrollIntoViewIfNeeded();
  await expect.poll(() => savedSections(page)).toEqual(["an-election"]);
  await page.locator("#question-strength").getByRole("button", { name: "Check" }).click();
  await expect.poll(async () => (await savedAnswers(page)).length).toBe(1);
  // On a busy machine, the rest of the page and its fonts can arrive after the first paint. The scripts wait for both.
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route("**/_next/**/*.js", (route) => released.then(() => route.fallback()));
  await page.goto(home, { waitUntil: "domcontentloaded" });
  await expect(begin).toBeVisible();
  await page.evaluate(async () => {
    await Promise.allSettled([...document.fonts].map((font) => font.load()));
    await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
    const shifts: number[] = [];
    Object.assign(globalThis, { shifts });
    new PerformanceObserver((list) =>
      list.getEntries().forEach((entry) => shifts.push((entry as unknown as { value: number }).value)),
    ).observe({ type: "layout-shift" });
  });
  release();
  const place = page.getByRole("link", { name: "Continue with “System models”" });
  await expect(place).toHaveAttribute("href", "/lessons/system-models/#question-strength");
  await expect(begin).toBeHidden();
  await place.click({ trial: true });
  await expect(inContents.getByRole("link")).toHaveText("System models");
  expect(await page.evaluate(() => (globalThis as unknown as { shifts: number[] }).shifts)).toEqual([]);
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(place).toBeInViewport({ ratio: 1 });
});

test("an instructor finds the syllabus, its homework and the chapters of a textbook @quick", async ({
  course,
  page,
}) => {
  await course.open("");
  await expect(page.locator(".home-paths .path summary")).toContainText(/lessons, about .* with 2 exercises/);
  await page.getByRole("link", { name: "syllabus for 2 weeks" }).click();
  await expect(page.getByRole("heading", { name: "Week 2: Models" })).toBeVisible();
  await expect(page.getByText("Is <b>your</b> network synchronous?")).toBeVisible();
  await expect(page.getByRole("link", { name: /presence of partial synchrony/i })).toBeVisible();
  const notes = page.locator("details").filter({ hasText: "Because <i>slow</i> looks like dead." });
  await expect(notes).toHaveJSProperty("open", false);
  await page.getByRole("link", { name: "Safe without a clock" }).click();
  await expect(page.locator("#exercise-vote-once")).toBeInViewport();

  await course.open("syllabus/");
  await page.getByRole("link", { name: "the matching chapters of textbooks" }).click();
  const chapter = page.locator(".chapters > div").filter({ hasText: "2 Timing" });
  await expect(page.locator(".coverage")).toHaveText(["Covered in part. Missing: clocks", "Not covered"]);
  await expect(chapter.getByRole("link")).toHaveAttribute("href", "/lessons/system-models/");
});

test("a click on a node before the scene's code has loaded opens its menu", async ({ course, page }) => {
  await course.open("");
  await expect(page.locator(".opening").getByRole("radio").first()).toBeEnabled();
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await page.route("**/*.js", (route) => arrived.then(() => route.continue()));
  await page.locator(".lc-scene-still .lc-sc-card:visible").last().click({ force: true });
  arrive();
  await expect(page.getByRole("menuitem", { name: "Crash Bank" })).toBeInViewport();
});
