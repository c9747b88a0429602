/** If frames or workers are blocked, a lesson says so and still has its text, code, outputs and pictures. */
import { expect, test } from "./course.ts";

const ways: readonly [name: string, block: () => void][] = [
  [
    "no workers anywhere",
    () => {
      Reflect.deleteProperty(globalThis, "Worker");
    },
  ],
  [
    "workers that cannot be started",
    () => {
      globalThis.Worker = class {
        constructor() {
          throw new DOMException("Workers are blocked here.", "SecurityError");
        }
      } as unknown as typeof Worker;
    },
  ],
];

for (const [name, block] of ways)
  test(`with ${name}, a run names the reason, and the page stays readable`, async ({ page, course }) => {
    await page.addInitScript(block);
    await course.open();
    const cell = course.cell("timeouts");
    await cell.button("Run").click();
    await expect(cell.status).toHaveText(/^failed/);
    await expect(cell.locator).toContainText("blocks frames or workers");
    await expect(course.cell("slow-or-dead").locator.locator("figure svg:visible").first()).toBeVisible();
    await cell.button("Run").click(); // and again
    await expect(cell.status).toHaveText(/^failed/);
    await expect(cell.button("Run")).toBeEnabled();
    course.messages.length = 0; // the browser reports the blocked parts
  });

test("with a blocked frame, a run fails with the reason, and Stop works before that", async ({
  page,
  course,
}) => {
  await page.route("**/generated/sandbox/**", (route) => route.abort());
  await page.clock.install();
  await course.open();
  const cell = course.cell("timeouts");
  await cell.button("Run").click();
  await expect(page.getByTitle("Cell sandbox")).toBeAttached(); // an earlier Stop would only withdraw the request
  await cell.button("Stop").click();
  await expect(cell.status).toHaveText("stopped");
  await cell.button("Run").click();
  await expect(async () => {
    await page.clock.fastForward(60_000); // longer than the time limit of the page
    await expect(cell.status).toHaveText("not run yet", { timeout: 500 });
  }).toPass();
  await expect(cell.locator).toContainText("This could not be loaded.");
  await expect(cell.locator).toContainText("an extension or a policy blocks frames or workers");
  await page.unroute("**/generated/sandbox/**");
  await cell.run();
  course.messages.length = 0; // the browser's words
});
