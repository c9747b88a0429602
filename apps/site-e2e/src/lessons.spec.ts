/** Visits each lesson of the real course once, and tries its cells, its inputs and its exercises. */
import { exercisesIn, expectVerdicts, isTold } from "./answers.ts";
import { type Course, expect } from "./course.ts";
import { withoutMemoryFigure } from "./engines/memory-figure.ts";
import { apartInputs, idleInputs, openLesson, screens } from "./inputs/on-screen.ts";
import { lessons, test } from "./real-course.ts";

test.use({ isLight: true, viewport: screens.laptop });

// The order matters: changed inputs and solved exercises change outputs, but a verdict depends only on its answer.
for (const { slug, folder } of lessons)
  test(`the cells, inputs and exercises of a lesson work: ${slug}`, async ({ course, page }) => {
    await openLesson(course, `lessons/${slug}/`);

    await test.step("the cells have the outputs that were recorded in Node", () =>
      expectRecordedTexts(course));

    await test.step("inputs are beside the output that they change", async () => {
      expect.soft(await apartInputs(course), "laptop").toEqual([]);
      await page.setViewportSize(screens.phone);
      expect.soft(await apartInputs(course), "phone").toEqual([]);
      expect.soft(await idleInputs(course)).toEqual([]);
      await page.setViewportSize(screens.laptop);
    });

    for (const exercise of exercisesIn(folder))
      await test.step(`a wrong answer gets its feedback, and a right one passes: ${exercise.id}`, () =>
        expectVerdicts(course, exercise));
  });

if (process.env["LIGHTCONE_E2E_LESSONS"] === undefined)
  test("the exercises of the course have at least 40 wrong and 40 right answers", () => {
    const all = lessons.flatMap(({ folder }) => exercisesIn(folder));
    expect(all.filter(({ answers }) => answers.some(isTold)).length).toBeGreaterThanOrEqual(40);
    expect(all.length).toBeGreaterThanOrEqual(40);
  });

async function expectRecordedTexts(course: Course): Promise<void> {
  const { page } = course;
  const recorded = await textsOf(course);
  expect(Object.values(recorded).join("")).not.toBe("");

  await page.locator(".lc-run:visible").first().focus();
  await page.keyboard.press("ControlOrMeta+Shift+Enter");
  await expect
    .poll(() => page.locator(`${cells} [data-status]`).allTextContents(), { timeout: 540_000 })
    .toEqual(Object.keys(recorded).map(() => "up to date"));
  const results = (texts: Record<string, string>) =>
    Object.entries(texts).map(([cell, text]) => [cell, withoutMemoryFigure(text)]);
  expect(results(await textsOf(course))).toEqual(results(recorded));
}

/** All cells except those of exercises, which need an answer. */
const cells = ".lc-cell:not(.lc-exercise *)";

/** The text in the output of each cell: values, tables and sentences, but not pictures and controls. */
const textsOf = ({ page }: Course): Promise<Record<string, string>> =>
  page.locator(cells).evaluateAll((all) =>
    Object.fromEntries(
      all.map((cell) => {
        const output = cell.querySelector(".lc-output")!.cloneNode(true) as Element;
        output
          .querySelectorAll("svg, button, details, .lc-time-bar, [role=status]")
          .forEach((part) => part.remove());
        return [cell.id, output.textContent.replace(/\s+/g, " ")];
      }),
    ),
  );
