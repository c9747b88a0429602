/** The only test of each engine in `npm test`. It is one test on one page, because starting a browser takes most of its time. */
import { expect, test } from "./fixtures.ts";
import { mistakes, prepareMistakes } from "./mistakes.ts";
import { expectRecordedOutputs } from "./outputs.ts";

test("a reader points at a picture, runs a lesson, and sees the line of a mistake", async ({ tab }) => {
  await tab.open();
  await tab.saveData();

  await test.step("the first hover shows the event, although the pointer rests", async () => {
    const point = await tab.pointOf("#cell-slow-or-dead [data-event='9']");
    await tab.driver.moveTo(point);
    await tab.text(".lc-inspector").toContain("waitingFor");
    await tab.driver.moveTo({ x: 40, y: point.y });
    await tab.count(".lc-inspector").toBe(0);
  });

  await test.step("all cells show what was recorded", () => expectRecordedOutputs(tab));

  await test.step("a mistake has its place", async () => {
    const mistake = mistakes["the library in a tail call of another cell"];
    const messageOf = await prepareMistakes(tab);
    expect(await messageOf(mistake)).toMatch(new RegExp(`^${mistake.place}`));
  });

  await test.step("cells have an opaque origin", async () => {
    await tab.enter("after-gst", "self.origin;");
    await tab.output("after-gst").toBe('"null"');
  });
});
