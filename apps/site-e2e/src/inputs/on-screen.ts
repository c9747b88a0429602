/** Inputs and the outputs that they change, as a reader sees them. */
import type { Locator } from "@playwright/test";
import { Cell, type Course, expect } from "../course.ts";

/** A laptop and a phone, in CSS pixels. */
export const screens = {
  laptop: { width: 1280, height: 800 },
  phone: { width: 390, height: 844 },
} as const;

/** Opens a lesson and shows the outputs that wait for a prediction. */
export async function openLesson(course: Course, path: string): Promise<void> {
  await course.open(path);
  await expect(course.page.locator(".lc-run").first()).toBeEnabled();
  await course.showAll();
}

/** The inputs of a page with their labels and cells. An input without a cell stays in the text, because no output depends on it. */
async function inputsOf({ page }: Course) {
  const inputs = await page.locator(".prose .lc-input").all();
  return Promise.all(
    inputs.map(async (input) => {
      const cell = input.locator("xpath=ancestor::section[contains(@class, 'lc-cell')]");
      const name = await input.locator("label").innerText();
      return { input, name, cell: (await cell.count()) === 0 ? null : new Cell(page, cell) };
    }),
  );
}

/** The inputs that a reader does not see together with their output, with the reason. */
export async function apartInputs(course: Course): Promise<string[]> {
  const apart: string[] = [];
  for (const { input, name, cell } of await inputsOf(course)) {
    const reason = cell === null ? "no output depends on it" : await whyApart(input);
    if (reason !== null) apart.push(`${name}: ${reason}`);
  }
  return apart;
}

/** The inputs that change no output, neither alone nor after a change of another input of their cell. */
export async function idleInputs(course: Course): Promise<string[]> {
  const idle: string[] = [];
  for (const { input, name, cell } of await inputsOf(course))
    if (cell !== null && !(await changesOutput(input, cell)) && !(await mattersWithAnother(input, cell)))
      idle.push(name);
  return idle;
}

/** A remedy, for example, has no effect until another input causes the fault. */
async function mattersWithAnother(input: Locator, cell: Cell): Promise<boolean> {
  const name = await input.locator("label").innerText();
  for (const other of await cell.locator.locator(".lc-input").all()) {
    if ((await other.locator("label").innerText()) === name) continue;
    const changes = await changesOf(other);
    await changes[0]!();
    const matters = await changesOutput(input, cell);
    await changes.at(-1)!();
    if (matters) return true;
  }
  return false;
}

/** Why a reader who scrolled to an input does not see it together with 200 pixels of its picture; null if they do. */
const whyApart = (input: Locator): Promise<string | null> =>
  input.evaluate((element) => {
    const controls = element.closest(".lc-controls")!.getBoundingClientRect();
    const pictures = ".lc-frame-picture, .lc-scene-player > .lc-sc-picture";
    const picture = element.closest("figure")!.querySelector(pictures)!.getBoundingClientRect();
    if (picture.height === 0) return "its frame has no picture";
    if (Math.abs(controls.top - picture.bottom) > 1) return "it is not directly below its picture";
    const isTogether = controls.height + Math.min(picture.height, 200) <= innerHeight;
    return isTogether ? null : "its picture is not on the same screen";
  });

/** Whether some value of an input gives another output than the lesson's value. Nobody presses Run. */
async function changesOutput(input: Locator, cell: Cell): Promise<boolean> {
  const seen = new Set<string>();
  for (const change of await changesOf(input)) {
    await change();
    await expect.poll(() => cell.locator.evaluate(hasFollowed)).toBe(true);
    seen.add(await contentOf(cell.locator));
    if (seen.size > 1) return true;
  }
  return false;
}

/** Runs in the page. Whether the output of a cell belongs to the present inputs, after a run or as a recorded choice. */
function hasFollowed(cell: Element): boolean {
  const status = cell.querySelector("[data-status]")!.textContent;
  const isCurrent = cell.querySelector(".lc-output[data-old=false]") !== null;
  return /^(?:up to date|failed)/.test(status) || (status === "recorded" && isCurrent);
}

/** The steps of a reader who tries an input: other values first, and the lesson's value at the end. */
async function changesOf(input: Locator): Promise<(() => Promise<unknown>)[]> {
  const list = input.locator("select");
  if ((await list.count()) > 0) {
    const first = await list.inputValue();
    const options = await list.locator("option").allInnerTexts();
    const others = options.filter((option) => option !== first);
    return [...others, first].map((option) => () => list.selectOption(option));
  }
  const field = input.locator("input");
  const kind = await field.getAttribute("type");
  if (kind === "checkbox") return [() => field.click(), () => field.click()];
  const first = await field.inputValue();
  const [min, max] = await Promise.all([field.getAttribute("min"), field.getAttribute("max")]);
  const others = kind === "range" ? [max!, min!] : [1, 2, 3].map((by) => String(Number(first) + by));
  return [...others.filter((value) => value !== first), first].map((value) => () => field.fill(value));
}

/** The texts and pictures in the output of a cell, without its controls. */
const contentOf = (cell: Locator): Promise<string> =>
  cell.locator(".lc-output").evaluate((output) => {
    const copy = output.cloneNode(true) as Element;
    copy
      .querySelectorAll(
        "button, details, .lc-frame-details, .lc-controls, .lc-quiz-verdict, [role=status]:not(.lc-editors *)",
      )
      .forEach((part) => part.remove());
    const drawn = [...copy.querySelectorAll("svg path")].map((path) => path.getAttribute("d"));
    const bars = [...copy.querySelectorAll(".lc-plot-bar")].map((bar) => bar.getAttribute("height"));
    return JSON.stringify([copy.textContent, drawn, bars]);
  });
