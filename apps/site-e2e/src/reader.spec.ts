/** Running, editing and resetting the cells of a lesson, and using their pictures. */
import { readFileSync } from "node:fs";
import { expect, test } from "./course.ts";
import { Scene } from "./scene.ts";

const recordedValue = (id: string): string => {
  const path = `../course/content/lessons/system-models/recorded/${id}.json`;
  const { outputs } = JSON.parse(readFileSync(new URL(path, import.meta.url), "utf8")) as {
    outputs: { kind: string; text: string }[];
  };
  return outputs.find(({ kind }) => kind === "value")!.text;
};

test("a cell can be run by keyboard, and shows the recorded value", async ({ course }) => {
  await course.open();
  const cell = course.cell("timeouts");
  await expect(cell.value).toHaveText(recordedValue("timeouts"));
  await expect(cell.button("Run")).toBeEnabled();
  await cell.button("Run").focus();
  await course.page.keyboard.press("Enter");
  await expect(cell.status).toHaveText("up to date");
  await expect(cell.value).toHaveText(recordedValue("timeouts"));
});

test("a run draws the recorded scenes", async ({ course }) => {
  await course.open();
  await course.showAnyway("three-networks");
  const cell = course.cell("three-networks");
  for (const scene of await cell.locator.locator(".lc-scene").all()) await new Scene(scene).wake();
  await expect(cell.locator.locator(".lc-scene-still")).toHaveCount(0);
  const pictures = () =>
    cell.locator.locator("svg.lc-floor").evaluateAll((all) => all.map((svg) => svg.outerHTML));
  const recorded = await pictures();
  expect(recorded.length).toBeGreaterThanOrEqual(3);
  await cell.run();
  await expect.poll(pictures).toEqual(recorded);
});

test.describe("in the light editor", () => {
  test.use({ isLight: true });

  test("in a diagram, events show the state of their node by pointer and by keyboard", async ({ course }) => {
    await course.open();
    const { scene } = course.cell("slow-or-dead");
    await scene.inspect();
    const picture = scene.locator;
    const events = picture.locator("svg:visible [data-event]");
    await events.nth(3).hover();
    const inspector = picture.locator(".lc-inspector");
    await expect(inspector).toContainText(/waitingFor/);
    await events.first().press("ArrowRight");
    await expect(picture.locator("svg:visible [data-event]:focus")).toHaveCount(1);
    await expect(inspector).toContainText(/At \d/);
  });

  test("an edit changes the output and survives a reload, and Reset restores the original @quick", async ({
    course,
  }) => {
    await course.open();
    const cell = course.cell("after-gst");
    await cell.write("Array.of(1, 2, 3).map((n) => n * n);");
    await cell.run();
    await expect(cell.value).toHaveText("[1, 4, 9]");

    await course.page.reload();
    const code = cell.locator.locator(".lc-code");
    await expect(code).toContainText("Array.of(1, 2, 3).map((n) => n * n);");
    await expect(cell.button("Reset")).toBeVisible();
    await cell.run();
    await expect(cell.value).toHaveText("[1, 4, 9]");

    await cell.button("Reset").click();
    await expect(code).toContainText("const erredFor");
    await cell.run();
    await expect(cell.value).toHaveText(recordedValue("after-gst"));
  });

  test("an edit of one cell changes a later one, and a picture shows a crash and a lost message", async ({
    course,
  }) => {
    await course.open();
    await course.cell("three-networks").write("const watch = () => 'another value';");
    const cell = course.cell("gst");
    await cell.run();
    await expect(cell.locator.locator(".lc-output")).toContainText("another value");

    await cell.write(
      'import { crash, crashStop, drop, lossy, simulate, synchronous, systemModel } from "lightcone/simulation"; import { ping } from "lightcone/protocols/ping"; simulate(ping(), { nodes: 3, model: systemModel({ timing: synchronous({ deltaMs: 50 }), failures: crashStop({ f: 1 }), links: lossy({ probability: 0 }) }), faults: [drop("A", "B", { nth: 1 }), crash("C", { atMs: 150 })], until: { timeMs: 310 } });',
    );
    await cell.run();
    await expect(cell.scene.drawings).toHaveAccessibleName(/Ping from A to B is lost/);
    await cell.scene.openTools();
    const picture = cell.scene.locator;
    await picture.getByText("Show as table").click();
    const table = picture.locator(".lc-as-table").getByRole("table");
    await expect(table).toContainText(/crash/i);
    await expect(table).toContainText(/lost/i);
    await expect(picture.locator("svg [class*=lost]").first()).toBeAttached();
    await expect(picture.locator("svg [class*=crash]").first()).toBeAttached();
  });
});
