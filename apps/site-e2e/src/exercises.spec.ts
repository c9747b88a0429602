import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { expect, test, type Course } from "./course.ts";
import { release } from "./release.ts";
import { expectCode } from "./light-editor.ts";

const folder = fileURLToPath(new URL("../course", import.meta.url));
const command = fileURLToPath(new URL("../../cli/bin/lightcone.mjs", import.meta.url));

/** Runs the `course` command in the folder of the test course. Returns its exit status and output. */
const courseCommand = (...args: readonly string[]) =>
  new Promise<{ readonly status: number; readonly printed: string }>((resolve) => {
    execFile("node", [command, ...args], { cwd: folder }, (error, printed) =>
      resolve({ status: error === null ? 0 : Number(error.code), printed }),
    );
  });

/** The visible parts of an exercise. */
function exerciseOn(course: Course, id: string) {
  const locator = course.page.locator(`#exercise-${id}`);
  return {
    locator,
    cell: course.cell(id),
    button: (name: string | RegExp) => locator.getByRole("button", { name, exact: true }),
    verdict: locator.locator(".lc-verdict-line"),
    solved: locator.locator(".lc-solved"),
  };
}

// These tests are about answers, not about the editor.
test.use({ isLight: true });

const question = (page: Page, id: string) => page.locator(`#question-${id}`);

test("a reader fails, sees feedback and a hint, passes, and the command accepts the receipt @quick", async ({
  course,
}, testInfo) => {
  await course.open();
  const { page } = course;
  const exercise = exerciseOn(course, "tight-timeout");
  const inContents = page.locator(".course-contents .lc-section-progress").first();
  await expect(exercise.solved).toHaveText("");
  await expect(inContents).toContainText("0 of 1 exercise solved");

  await exercise.cell.write("const settings = { periodMs: 200, timeoutMs: 40 };");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(exercise.verdict).toHaveText("Not yet: 2 of 4 checks fail.");
  await expect(exercise.locator.locator(".lc-feedback")).toContainText("40 ms are enough for the Ping alone");
  await expect(exercise.locator.locator(".lc-verdict-box > [role=status]")).toHaveText(
    /^Not yet.*40 ms are enough/s,
  );
  await expect(exercise.locator.locator(".lc-evidence svg:visible").first()).toBeInViewport();
  await expect(exercise.locator).not.toHaveAttribute("data-beside");

  await exercise.button("Stuck?").click();
  await expect(page.locator(":focus")).toContainText("Hint 1 of 3. Take the three demands one by one");
  await exercise.button("Next hint").click();
  await expect(page.locator(":focus")).toContainText("Hint 2 of 3.");

  await exercise.button("Show the solution").click();
  await expect(exercise.locator.locator(".lc-solution")).toContainText("+ const settings = { periodMs: 200");
  expect(await exercise.locator.locator(".lc-solution").ariaSnapshot()).toContain(
    "periodMs: 200, timeoutMs: 40",
  );

  await exercise.cell.write("const settings = { periodMs: 205, timeoutMs: 81 }; console.log(6 * 7);");
  await exercise.button("Check").click();
  await expect(exercise.verdict).toHaveText("Correct: all checks pass.");
  await expect(exercise.solved).toHaveText("✓ Solved");
  await expect(exercise.locator.getByRole("group", { name: "Console" })).toHaveText("42");
  await exercise.button("Hide the solution").click(); // it has the same explanation
  await expect(exercise.locator.locator(".lc-result").getByText("half of the round trip")).toBeVisible();
  await expect(inContents).toContainText("1 of 1 exercise solved");

  await page.reload();
  await expect(exercise.solved).toHaveText("✓ Solved");
  await expect(exercise.button("Download receipt")).toHaveCount(0);
  await exercise.locator.getByRole("button", { name: /^More actions/ }).click();
  await page.getByRole("menuitem", { name: "Download receipt" }).click();
  const name = exercise.locator.getByLabel("Your name (optional)");
  await expect(name).toBeFocused();
  await name.fill("Zoë Ångström");
  const downloading = page.waitForEvent("download");
  await name.press("Enter");
  const file = testInfo.outputPath("receipt.json");
  await (await downloading).saveAs(file);
  expect(JSON.parse(await readFile(file, "utf8"))).toMatchObject({
    packages: { lightcone: release },
    student: "Zoë Ångström",
    course: expect.any(String),
    date: expect.stringMatching(/^\d{4}-\d\d-\d\d$/),
  });
  const same = await courseCommand("receipt", file);
  expect(same.printed).toContain(
    'the answer to "tight-timeout" of "system-models" passes, with the same verdict',
  );
  expect(same.printed).not.toContain("The receipt was made with");
  expect(same.status).toBe(0);

  await course.open("./");
  const inHomeContents = page
    .locator(".home-contents li")
    .filter({ has: page.getByRole("link", { name: "System models" }) });
  await expect(inHomeContents.locator(".lc-progress")).toHaveText("1 of 2 exercises");
});

test("a link asks for help with the reader's code, and the guide is under the base path", async ({
  course,
  page,
  basePathSite,
}) => {
  await page.addInitScript(() => void Reflect.deleteProperty(Navigator.prototype, "clipboard"));
  await course.open(`${basePathSite.url}lessons/system-models/`);
  const exercise = exerciseOn(course, "vote-once");
  await exercise.cell.write("// Why not?");
  await exercise.button("Stuck?").click();
  await expect(page.getByRole("link", { name: "Coming from Python?" })).toHaveAttribute(
    "href",
    "/course/docs/typescript/",
  );
  await exercise.button("Copy a link to ask for help").click();
  const link = await page.getByLabel("Link with your code").inputValue();
  await exercise.cell.write("// The code of a friend");
  await page.goto(link);
  await exercise.button("Use the work from the link").click();
  await expectCode(exercise.locator.locator(".lc-light-input"), "// Why not?");
});

test("a wrong election shows the order of events that breaks it, and does not affect later cells", async ({
  course,
}) => {
  await course.open();
  const exercise = exerciseOn(course, "vote-once");
  const later = course.cell("elected");
  await expect(later.locator).toContainText("Uses the reference solution of “Safe without a clock”");
  await exercise.button("Check").click();
  await expect(exercise.verdict).toContainText("checks fail");
  // The starter fails like `wrong-votes-twice.ts`, but does not get its feedback.
  await expect(exercise.locator.locator(".lc-feedback")).toHaveCount(0);
  await expect(exercise.locator.locator(".lc-evidence").last()).toContainText(
    "This run breaks the rule “at most one node leads”",
  );
  await exercise.button("1 of 3 checks passes").click();
  await expect(exercise.locator.getByText("An order of events violates")).toBeVisible();

  await exercise.cell.write("const grants = ;");
  await exercise.button("Check").click();
  await expect(exercise.verdict).toContainText("Your code, line 1");
  await later.run();

  const solution =
    "const grants = (v, c) => v === null || v === c; const wins = (v, all) => 2 * v.length > all.length;";
  await exercise.cell.write(solution);
  await exercise.button("Check").click();
  await expect(exercise.verdict).toHaveText("Correct: all checks pass.");
  await expect(later.locator).toContainText("Uses your own solution of “Safe without a clock”");
  await later.locator.locator(".lc-output").scrollIntoViewIfNeeded();
  await expect(later.locator).toContainText("This shows your code from “Safe without a clock”.");
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
])
  test(`a failure's sentence and scene are in view at ${viewport.width} px, and the other checks are folded`, async ({
    course,
  }) => {
    await course.page.setViewportSize(viewport);
    await course.open();
    const exercise = exerciseOn(course, "vote-once");
    await exercise.button("Check").click();
    // The first failure has no run, so its frame stands above the scene of the second.
    const sentences = exercise.locator.locator(".lc-scene-verdict");
    await expect(sentences).toHaveText([/It votes a second time/, /This run breaks the rule/]);
    await expect(sentences.first()).toBeInViewport({ ratio: 1 });
    await expect(sentences.last()).toBeInViewport({ ratio: 1 });
    await expect(exercise.locator.locator(".lc-evidence .lc-scene-bar")).toBeInViewport({ ratio: 1 });
    await expect(exercise.locator.locator(".lc-findings > li:visible")).toHaveCount(0);
  });

test("a prediction by keyboard shows the output and is saved, and a quiz allows a second try @quick", async ({
  course,
}) => {
  await course.open();
  const { page } = course;
  const cell = course.cell("three-networks");
  const picture = cell.locator.locator("figure").first();
  await expect(cell.locator.locator(".lc-cover")).toBeVisible();
  await expect(picture).toBeHidden();
  const asked = question(page, "who-errs");
  await expect(asked.getByRole("radio").first()).toBeEnabled();
  // A screen reader moves the caret as it reads, and Tab must go on from there.
  await asked.getByText(/\?/).first().click();
  await expect(page.locator(":focus")).toHaveCount(0);
  await page.keyboard.press("Tab");
  await expect(asked.getByRole("radio").first()).toBeFocused();
  for (let step = 0; step < 3; step++) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(picture).toBeInViewport();
  await expect(asked).not.toContainText("Incorrect.", { useInnerText: true });
  await page.keyboard.press("Tab");
  await expect(cell.button("Show the explanation")).toBeFocused();
  await page.keyboard.press("Enter");
  const verdict = cell.locator.locator(".lc-quiz-verdict");
  await expect(verdict).toBeInViewport();
  await expect(verdict).toContainText("Incorrect.");
  await expect(verdict.locator('[data-chosen="true"] .lc-why')).toContainText("exactly long enough");

  await page.reload();
  await expect(picture).toBeVisible();
  await expect(asked.getByRole("radio").nth(3)).toBeChecked();

  const quiz = question(page, "safety");
  const button = (name: string) => quiz.getByRole("button", { name });
  await quiz.getByRole("checkbox", { name: "Some node leads in the end." }).check();
  await button("Check").click();
  await expect(quiz.locator(".lc-quiz-verdict")).toContainText("Incorrect.");
  await expect(quiz.locator(".lc-option .lc-why")).toHaveText(["There may still be a leader later."]);
  await quiz.getByRole("checkbox", { name: "Some node leads in the end." }).uncheck();
  await quiz.getByRole("checkbox", { name: "At most one node leads." }).check();
  await button("Check").click();
  await expect(quiz.locator(".lc-quiz-verdict")).toContainText("Correct.");
});

test("buttons put options in order, and the focus moves with the option", async ({ course }) => {
  await course.open();
  const asked = question(course.page, "strength");
  const wanted = ["Every message arrives, some time", "There is a bound", "Every message arrives within"];
  for (const [place, text] of wanted.entries()) {
    for (;;) {
      const items = await asked.locator("ol").first().locator("li").allTextContents();
      if (items.findIndex((item) => item.includes(text)) <= place) break;
      const up = asked.getByRole("button", { name: `Move up: ${text}` });
      await expect(up).toBeEnabled();
      await up.focus();
      await course.page.keyboard.press("Enter");
      await expect(asked.locator("li", { hasText: text }).locator("button:focus")).toHaveCount(1);
    }
  }
  await asked.getByRole("button", { name: "Check" }).click();
  await expect(asked.locator(".lc-quiz-verdict")).toContainText("Correct.");
});
