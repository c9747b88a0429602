/** The check of a real repair imports the opponent, and its scene does not. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "./course.ts";
import { test } from "./real-course.ts";

const folder = join(import.meta.dirname, "../../../content/lessons/00-first-course/02-fallacies");
const read = (name: string) => readFileSync(join(folder, `exercises/track/${name}.ts`), "utf8");

test.use({ isLight: true });

test("a second Check starts no worker cold, and has one that no run has used", async ({ course, page }) => {
  const tasks: string[] = [];
  await page.exposeFunction("reportTask", (task: string) => void tasks.push(task));
  await page.addInitScript(() => {
    globalThis.Worker = class extends Worker {
      private state = "cold";
      constructor(url: string | URL) {
        super(url);
        queueMicrotask(() => this.state === "cold" && (this.state = "waiting"));
      }
      override postMessage(message: { type: string }, transfer?: object) {
        if (message.type !== "expect") {
          Reflect.get(globalThis, "reportTask")(`${message.type}: ${this.state}`);
          this.state = "used";
        }
        super.postMessage(message, transfer);
      }
    };
  });
  const exercise = page.locator("#exercise-track");
  async function check(answer: string, verdict: string) {
    await exercise.locator(".lc-light-input").fill(read(answer));
    await exercise.locator(".lc-run").click();
    await expect(exercise.locator(".lc-verdict-line")).toContainText(verdict);
  }

  await course.open("lessons/fallacies/");
  await exercise.locator(".lc-edit").click();
  await check("start", "Not yet");
  await expect.poll(() => tasks).toContainEqual(expect.stringMatching(/^attempt/));
  await expect.poll(() => tasks).toContainEqual(expect.stringMatching(/^stay/));
  tasks.length = 0;
  await check("solution", "Correct");

  // The scene runs in the worker that has stayed, so it needs no other.
  await expect.poll(() => tasks).toEqual(["attempt: waiting"]);
});
