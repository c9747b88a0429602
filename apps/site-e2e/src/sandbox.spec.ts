import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "./course.ts";
import { folderOf } from "./sites.ts";

// `hostile.spec.ts` always tests such a loop. Here, a full editor opens at the same time.
test("an endless loop is stopped, the page still responds, and the next run works", async ({ course }) => {
  await course.open();
  const cell = course.cell("gst");
  await cell.write("while (true) {}");
  await cell.button("Run").click();
  // The page still responds: the editor of another cell opens while the loop runs.
  await course.cell("timeouts").button("Edit").click();
  await expect(course.cell("timeouts").locator.locator(".monaco-editor").first()).toBeVisible();
  await expect(cell.status).toHaveText(/stopped|failed/);
  await expect(cell.locator.locator(".lc-output")).toContainText("the cell made no progress");
  await cell.write('String("alive");');
  await cell.run();
  await expect(cell.value).toContainText("alive");
});

test("the document of the sandbox runs nothing if it is opened directly @quick", async ({ page, site }) => {
  const files = await readdir(join(folderOf("root"), "generated/sandbox"));
  const name = files.find((file) => file.endsWith(".html"));
  const response = await page.goto(new URL(`generated/sandbox/${name}`, site.url).href);
  expect(response?.status()).toBe(200);
  const answer = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => resolve(data);
        for (const message of [
          { type: "connect" },
          { type: "run", request: { chain: [{ id: "x", source: "1" }], seed: 1, budget: 10 } },
        ]) {
          window.postMessage(message, "*", []);
        }
        window.postMessage({ type: "connect" }, "*", [port2]);
        requestAnimationFrame(() => requestAnimationFrame(() => resolve("silence")));
      }),
  );
  expect(answer).toBe("silence");
  await expect(page.locator("body")).toContainText(/./); // the document explains its purpose
});
