/** A first test of each engine. It is one test on one page, because starting a browser takes most of its time. */
import { test } from "./fixtures.ts";
import { expectRecordedOutputs } from "./outputs.ts";

test("a reader points at a picture, and runs a lesson", async ({ tab }) => {
  await tab.open();
  await tab.saveData();

  await test.step("behind Inspect, a hover shows the event", async () => {
    await tab.press("slow-or-dead", "Inspect");
    const point = await tab.pointOf("#cell-slow-or-dead [data-event='9']");
    await tab.driver.moveTo(point);
    await tab.text(".lc-inspector").toContain("waitingFor");
    await tab.driver.moveTo({ x: 40, y: point.y });
    await tab.count(".lc-inspector").toBe(0);
    await tab.press("slow-or-dead", "Scene");
    await tab.count(".lc-stage").toBe(0);
  });

  await test.step("all cells show what was recorded", () => expectRecordedOutputs(tab));

  await test.step("cells have an opaque origin", async () => {
    await tab.enter("after-gst", "self.origin;");
    await tab.output("after-gst").toBe('"null"');
  });
});
