import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { stopwatch as Stopwatch } from "./in-page.ts";
import { paste, press, type Reader } from "./reader.ts";

declare const stopwatch: typeof Stopwatch;

export const solutionFile = (root: string, lab: string) => join(root, "content/labs", lab, "solution.ts");

/** Each stage gets another text, because a Check skips the stages that the same text has passed. */
export async function pasteSolution(reader: Reader, lab: string, stage: "first" | "last"): Promise<void> {
  const { page, root } = reader;
  await page.locator(".lc-run:enabled").waitFor();
  const stages = page.locator(".lc-lab-tools > select");
  if (stage === "last") await stages.selectOption({ index: (await stages.locator("option").count()) - 1 });
  await page.waitForFunction(() => stopwatch.focusEditor());
  await paste(reader, `${await readFile(solutionFile(root, lab), "utf8")}// ${stage}\n`);
}

/** Presses Check, and returns the milliseconds until the verdict. Rejects unless this stage and all earlier ones pass. */
export async function check(reader: Reader): Promise<number> {
  const { page } = reader;
  await page.evaluate(() => stopwatch.expectText(".lc-lab-status + [role=status]"));
  await press(reader, page.locator(".lc-run"));
  const ms = await page.evaluate(() => stopwatch.waitMs());
  if ((await page.locator(".lc-lab-tools > select :checked", { hasText: "✓" }).count()) === 0)
    throw new Error(`The solution does not pass. ${await page.locator(".lc-lab-status").textContent()}`);
  return ms;
}
