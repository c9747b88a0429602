/** Films a part of a page. The page's clock advances only between frames, so a slow machine records the same motion. */
import type { Locator, Page } from "@playwright/test";
import { expect, expectTimeoutMs } from "../src/expect.ts";
import type { Frame } from "./gif.ts";
import { type Box, boxOf } from "./screenshot.ts";
import { readCode, selectCode } from "../src/light-editor.ts";

type Point = { readonly x: number; readonly y: number };

/** A GIF counts time in hundredths of a second. */
const frameMs = 80;
const framesPerGlide = 3;
const charactersPerFrame = 4;
/** How much faster than on the page a scene plays. */
const speed = 3;
const longestWaitMs = 60_000;
const marginPx = 8;

export class Camera {
  readonly frames: Frame[] = [];
  private readonly page: Page;
  private readonly clip: Box;
  private readonly subject: Locator;
  private pointer: Point;

  private constructor(subject: Locator, clip: Box) {
    this.page = subject.page();
    this.subject = subject;
    this.clip = clip;
    this.pointer = { x: clip.x + clip.width / 2, y: clip.y + clip.height - 30 };
  }

  /** The picture shows the subject, which must fit into the window. Stops the clock, which must have been installed before the page was opened. */
  static async start(subject: Locator): Promise<Camera> {
    const page = subject.page();
    const now = await page.evaluate(async () => {
      await document.fonts.ready;
      return Date.now();
    });
    // The moment must still be in the future when a busy browser hears of it.
    await page.clock.pauseAt(now + expectTimeoutMs);
    await page.evaluate(addPointer);
    const { x, y, width, height } = await boxOf(subject);
    const margins = 2 * marginPx;
    const clip = { x: x - marginPx, y: y - marginPx, width: width + margins, height: height + margins };
    return new Camera(subject, clip);
  }

  /** Shows the page as it is, without advancing its clock. If nothing has changed, the last frame lasts longer. */
  async hold(durationMs: number): Promise<void> {
    const png = await this.shoot();
    const earlierMs = this.frames.at(-1)?.png.equals(png) ? this.frames.pop()!.durationMs : 0;
    this.frames.push({ png, durationMs: earlierMs + durationMs });
  }

  /** Waits for the result of a run. The page's clock stays paused, because it would end a slow run. */
  async cutTo(sign: Locator): Promise<void> {
    await this.page.mouse.move(0, 0);
    await expect(sign).toBeVisible();
    await this.page.clock.runFor(speed * frameMs);
  }

  /** Cuts to the moment at which something appears. The pointer leaves the picture, so that it covers nothing. */
  async skipUntil(sign: Locator): Promise<void> {
    await this.page.mouse.move(0, 0);
    for (let elapsedMs = 0; elapsedMs < longestWaitMs; elapsedMs += speed * frameMs) {
      await this.page.clock.runFor(speed * frameMs);
      await expect(this.page.locator(".lc-scene-player[aria-busy=true]")).toHaveCount(0);
      if (await sign.isVisible()) return;
      await this.aim();
    }
    throw new Error(`${sign} did not appear within ${longestWaitMs} ms. Has the lesson changed?`);
  }

  /** Moves the pointer to a target, and clicks it. */
  async click(target: Locator): Promise<void> {
    const { x, y, width, height } = await boxOf(target);
    await this.glideTo({ x: x + width / 2, y: y + height / 2 });
    await this.hold(160);
    await this.page.mouse.down();
    await this.hold(frameMs);
    await this.page.mouse.up();
  }

  /** Selects some text in a field, and types over it. */
  async retype(field: Locator, before: string, after: string): Promise<void> {
    const start = (await readCode(field)).indexOf(before);
    if (start < 0) throw new Error(`The code lacks ${before}. Has the lesson changed?`);
    await field.focus();
    await selectCode(field, start, start + before.length);
    await this.hold(600);
    for (let typed = 0; typed < after.length; typed += charactersPerFrame) {
      await this.page.keyboard.insertText(after.slice(typed, typed + charactersPerFrame));
      await this.page.clock.runFor(frameMs);
      await this.hold(frameMs);
    }
    await this.hold(400);
  }

  /** Keeps the subject in the picture, even if the page scrolls or grows. */
  private async aim(): Promise<void> {
    await this.subject.evaluate(
      (element, top) => scrollBy({ top: element.getBoundingClientRect().top - top, behavior: "instant" }),
      this.clip.y + marginPx,
    );
  }

  private async shoot(): Promise<Buffer> {
    await this.aim();
    return this.page.screenshot({ clip: this.clip, animations: "disabled" });
  }

  private async glideTo(to: Point): Promise<void> {
    const from = this.pointer;
    for (let frame = 1; frame <= framesPerGlide; frame++) {
      const share = (1 - Math.cos((Math.PI * frame) / framesPerGlide)) / 2;
      await this.page.mouse.move(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share);
      await this.hold(frameMs);
    }
    this.pointer = to;
  }
}

/** Runs in the page. Screenshots have no pointer, so a ring follows the mouse, and fills while its button is down. */
function addPointer(): void {
  const ring = document.createElement("div");
  ring.style.cssText = `position: fixed; z-index: 2147483647; width: 30px; height: 30px; translate: -50% -50%;
    border: 3px solid #e8590c; border-radius: 50%; pointer-events: none`;
  document.body.append(ring);
  for (const type of ["pointermove", "pointerdown", "pointerup"] as const) {
    addEventListener(
      type,
      ({ clientX, clientY, buttons }) => {
        ring.style.left = `${clientX}px`;
        ring.style.top = `${clientY}px`;
        ring.style.background = buttons === 0 ? "#e8590c22" : "#e8590caa";
      },
      { capture: true },
    );
  }
}
