import type { Driver, Point } from "@lightcone/config/engines";
import { expect } from "@playwright/test";
import type { Drawn } from "../light-editor.ts";

/** The first visible element that matches a CSS selector and, if there is a text, whose own text begins with it. */
export type Target = string | readonly [selector: string, text: string];

const poll = <Value>(read: () => Promise<Value>, message: string) =>
  expect.poll(read, { message, intervals: [20, 50, 100, 250] });

/** The actions of a reader, in any engine. Each one waits until the page is ready for it. */
export class Tab {
  readonly driver: Driver;
  private readonly site: string;

  constructor(driver: Driver, site: string) {
    this.driver = driver;
    this.site = site;
  }

  /** Opens a page with cells, and waits until they can run. */
  async open(path = "lessons/system-models/"): Promise<void> {
    await this.driver.open(new URL(path, this.site).href);
    await this.settle();
  }

  async reload(): Promise<void> {
    await this.driver.reload();
    await this.settle();
  }

  async settle(): Promise<void> {
    await this.setTimeLimit("long");
    await this.count(".lc-run:enabled").toBeGreaterThan(0);
  }

  /** Until the next page loads, the reader has a data saver and gets the light editor. */
  saveData = (): Promise<void> =>
    this.driver.evaluate(
      () => void Object.defineProperty(navigator, "connection", { value: { saveData: true } }),
    );

  /**
   * Changes the time limit of a run, which the page counts in timers of one second. Every page begins with the long
   * limit, so that a busy machine ends no cell. With the short one, an endless loop takes one second. The 20 seconds in
   * which the sandbox must start become ten minutes.
   */
  setTimeLimit = (limit: "short" | "long"): Promise<void> =>
    this.driver.evaluate((secondMs) => {
      const original = (window.originalTimeout ??= window.setTimeout.bind(window));
      window.setTimeout = ((callback: () => void, ms?: number, ...rest: []) =>
        original(
          callback,
          { 1_000: secondMs, 20_000: 600_000 }[ms ?? 0] ?? ms,
          ...rest,
        )) as typeof setTimeout;
    }, { short: 200, long: 100_000 }[limit]);

  /** The text of each matching element, with single spaces. An element that is not drawn has no `innerText`. */
  texts = (selector: string): Promise<string[]> =>
    this.driver.evaluate(
      (selector) =>
        [...document.querySelectorAll<HTMLElement>(selector)].map((each) =>
          (each.innerText || each.textContent).replace(/\s+/g, " ").trim(),
        ),
      selector,
    );

  /** An assertion that waits, about the text of all matching elements. */
  text = (selector: string) => poll(async () => (await this.texts(selector)).join(" "), selector);

  /** An assertion that waits, about the number of matching elements. */
  count = (selector: string) =>
    poll(() => this.driver.evaluate((all) => document.querySelectorAll(all).length, selector), selector);

  isDrawn = (selector: string): Promise<boolean> =>
    this.driver.evaluate((one) => document.querySelector(one)?.checkVisibility() ?? false, selector);

  /** Scrolls to an element, and returns its middle once nothing covers it. */
  async pointOf(target: Target): Promise<Point> {
    const [selector, text] = typeof target === "string" ? [target, ""] : target;
    let point: Point | null = null;
    await poll(
      async () => (point = await this.driver.evaluate(aimAt, selector, text)),
      String(target),
    ).not.toBeNull();
    return point!;
  }

  /** Clicks with the real pointer. If the element has moved away in the meantime, it tries again. */
  async click(target: Target): Promise<void> {
    await poll(
      async () => {
        const point = await this.pointOf(target);
        await this.driver.evaluate(guardClick);
        await this.driver.clickAt(point);
        // A click that leads to another page may leave no verdict behind.
        return this.driver.evaluate(() => window.clickVerdict?.() ?? true);
      },
      `a click on ${String(target)}`,
    ).toBe(true);
  }

  press = (cell: string, button: string): Promise<void> => this.click([`#cell-${cell} button`, button]);

  status = (cell: string) => this.text(`#cell-${cell} [data-status]`);
  output = (cell: string) => this.text(`#cell-${cell} .lc-output`);

  async run(cell: string, status = /^up to date/): Promise<void> {
    await this.press(cell, "Run");
    await this.status(cell).toMatch(status);
  }

  /** Replaces the code of a cell in the light editor, as pasting does. The editor keeps the focus. */
  async write(cell: string, source: string): Promise<void> {
    const editor = `#cell-${cell} .lc-light-input`;
    if ((await this.texts(editor)).length === 0) await this.press(cell, "Edit");
    await this.paste(editor, source);
  }

  /** Replaces the text of the light editor with this selector. */
  async paste(editor: string, source: string): Promise<void> {
    await this.count(editor).toBe(1);
    await this.driver.evaluate(
      (editor, source) => {
        const area = document.querySelector<Drawn>(editor)!;
        area.focus();
        const { view } = area.cmTile.root;
        view.dispatch({
          changes: { from: 0, to: view.state.doc.length, insert: source },
          userEvent: "input.paste",
        });
      },
      editor,
      source,
    );
  }

  /** Replaces the text of either editor, which must have the focus, through the real clipboard. */
  async pasteByKeys(source: string): Promise<void> {
    await this.driver.press(shortcutKey, "a");
    await this.driver.evaluate(replaceNextCopy, source);
    await this.driver.press(shortcutKey, "c");
    await this.driver.press(shortcutKey, "v");
  }

  /** Writes the code of a cell, and runs it by keyboard. */
  async enter(cell: string, source: string): Promise<void> {
    await this.write(cell, source);
    await this.status(cell).not.toMatch(/^(?:up to date|failed|recorded)/);
    await this.driver.press(shortcutKey, "Enter");
  }
}

export const shortcutKey = process.platform === "darwin" ? "Meta" : "Control";

declare global {
  interface Window {
    originalTimeout?: Window["setTimeout"];
    clickTarget?: Element;
    clickVerdict?: () => boolean;
  }
}

/** Runs in the page. */
function aimAt(selector: string, text: string): Point | null {
  const element = [...document.querySelectorAll(selector)].find(
    (each) => each.getClientRects().length > 0 && each.textContent.trim().startsWith(text),
  );
  if (element === undefined || element.matches(":disabled")) return null;
  const middle = () => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  };
  const isFree = ({ x, y }: Point) => element.contains(document.elementFromPoint(x, y));
  if (!isFree(middle())) element.scrollIntoView({ block: "center", behavior: "instant" });
  window.clickTarget = element;
  return isFree(middle()) ? middle() : null;
}

/** Runs in the page. */
function replaceNextCopy(text: string): void {
  const replace = (event: ClipboardEvent) => {
    event.clipboardData!.setData("text/plain", text);
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener("copy", replace, { capture: true, once: true });
}

/** Runs in the page. It discards the next click if that misses its target. */
function guardClick(): void {
  const listening = new AbortController();
  let hasHit = false;
  const judge = (event: Event) => {
    const isOnTarget = window.clickTarget!.contains(event.target as Node);
    if (isOnTarget && event.type === "click") hasHit = true;
    if (isOnTarget || hasHit) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  for (const type of ["pointerdown", "mousedown", "click"])
    addEventListener(type, judge, { capture: true, signal: listening.signal });
  window.clickVerdict = () => {
    listening.abort();
    return hasHit;
  };
}
