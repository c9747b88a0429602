import { expect } from "./course.ts";
import { lessons, test } from "./real-course.ts";
import { eachSlide, projector } from "./slides.ts";

test.use({ viewport: projector });

for (const { slug } of lessons)
  test(`${slug}: every slide fits a projector, in readable type, and has more than a heading`, async ({
    course,
    page,
  }) => {
    await course.open(`lessons/${slug}/#slide=title`);
    for await (const { id, overflowPx, typePx, text, isBare } of eachSlide(page)) {
      expect.soft(overflowPx, id).toBeLessThanOrEqual(1);
      expect.soft(typePx, `${id}: ${text}`).toBeGreaterThanOrEqual(17);
      expect.soft(text, `${id} is empty`).not.toBe("");
      expect.soft(isBare, `${id} is only a heading`).toBe(false);
    }
  });
