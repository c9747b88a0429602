import { expect } from "./course.ts";
import { lessons, test } from "./real-course.ts";
import { eachSlide, projector } from "./slides.ts";

test.use({ viewport: projector });

/** Runs in the page. A served scene also has a hidden drawing for phones. */
const layouts = () =>
  [...document.querySelectorAll(".lc-scene")].map((scene) => ({
    cell: scene.closest("[id]")!.id,
    isSequence: scene.querySelector(".lc-scene-player .lc-sc-panels:not(.lc-sc-narrow) .lc-sq") !== null,
    isVisible: scene.checkVisibility(),
  }));

for (const { slug } of lessons)
  test(`${slug}: a scene is a sequence diagram on its slide exactly if it is one on the page`, async ({
    course,
    page,
  }) => {
    await course.open(`lessons/${slug}/`);
    const onPage = await page.evaluate(layouts);
    await page.evaluate(() => (location.hash = "#slide=title"));
    for await (const { id } of eachSlide(page))
      for (const [place, { cell, isSequence, isVisible }] of (await page.evaluate(layouts)).entries())
        if (isVisible) expect.soft(onPage[place], id).toMatchObject({ cell, isSequence });
  });
