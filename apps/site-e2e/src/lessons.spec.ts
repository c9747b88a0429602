/** Runs the lessons of the real course in a browser and compares their outputs with those that were recorded in Node. */
import { type Course, expect } from "./course.ts";
import { lessons, test } from "./real-course.ts";

for (const { slug } of lessons)
  test(`the cells of a lesson have the recorded outputs: ${slug}`, async ({ course }) => {
    await course.open(`lessons/${slug}/`);
    const { page } = course;
    const first = page.locator(".lc-run:visible").first();
    await expect(first).toBeEnabled();
    await course.showAll();
    const recorded = await textsOf(course);
    expect(Object.values(recorded).join("")).not.toBe("");

    await first.focus();
    await page.keyboard.press("ControlOrMeta+Shift+Enter");
    await expect
      .poll(() => page.locator(`${cells} [data-standing]`).allTextContents(), { timeout: 540_000 })
      .toEqual(Object.keys(recorded).map(() => "up to date"));
    expect(await textsOf(course)).toEqual(recorded);
  });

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
