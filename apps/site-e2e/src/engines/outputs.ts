import { expect } from "@playwright/test";
import { withoutMemoryFigure } from "./memory-figure.ts";
import { cells, focusRun, type Outputs, readOutputs } from "./read-outputs.ts";
import { shortcutKey, type Tab } from "./tab.ts";

/** Runs every cell of the open lesson. Each must show the same text and pictures as with its recording. */
export async function expectRecordedOutputs(tab: Tab): Promise<void> {
  const { driver } = tab;
  const outputs = () => readOutputs((read) => driver.evaluate(read, cells));
  const covers = ".lc-cover button";
  for (let left = (await tab.texts(covers)).length; left > 0; left--) {
    await tab.click([covers, "Show it anyway"]);
    await tab.count(covers).toBe(left - 1);
  }
  const recorded = await outputs();
  expect(Object.values(recorded).some(({ text }) => text !== "")).toBe(true);

  await expect.poll(() => driver.evaluate(focusRun)).toBe(true);
  await driver.press(shortcutKey, "Shift", "Enter");
  const statuses = () => driver.evaluate(statusesOf, cells);
  const unfinished = async () =>
    (await statuses()).filter((status) => !/^(?:up to date|failed)/.test(status));
  await expect.poll(unfinished, { timeout: 540_000, intervals: [100, 250, 500] }).toEqual([]);
  await expect.poll(async () => differences(recorded, await outputs())).toEqual([]);
  expect(await statuses()).toEqual(Object.keys(recorded).map(() => "up to date"));
}

/** The first line that differs in each cell. A diff of whole pictures would take minutes. */
function differences(recorded: Outputs, shown: Outputs): object[] {
  const linesOf = (output: Outputs[string] | undefined) =>
    output === undefined
      ? []
      : [withoutMemoryFigure(output.text), ...output.pictures.flatMap((picture) => picture.split("\n"))];
  return Object.keys({ ...recorded, ...shown }).flatMap((cell) => {
    const was = linesOf(recorded[cell]);
    const is = linesOf(shown[cell]);
    const line = (was.length > is.length ? was : is).findIndex((_, at) => was[at] !== is[at]);
    return line < 0 ? [] : [{ cell, line, recorded: was[line], shown: is[line] }];
  });
}

/** Runs in the page. Reading `innerText` instead would lay out the whole lesson at every look. */
const statusesOf = (cells: string): string[] =>
  [...document.querySelectorAll(`${cells} [data-status]`)].map((status) => status.textContent);
