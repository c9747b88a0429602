/** Takes screenshots as WebP, without a pointer or a caret. */
import type { Locator, Page } from "@playwright/test";
import sharp from "sharp";
import { expect } from "../src/expect.ts";

export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number };

const marginPx = 10;
/** A guide shows a picture about 720 pixels wide. A few more keep it sharp on dense screens. */
const maxWidthPx = 1080;

export async function wholeWindow(page: Page): Promise<Buffer> {
  await settle(page);
  return encode(await page.screenshot({ animations: "disabled" }));
}

/** The rectangle around some elements, which must fit into the window together. */
export async function closeUp(first: Locator, ...others: readonly Locator[]): Promise<Buffer> {
  const page = first.page();
  await first.evaluate((element) => element.scrollIntoView({ block: "center", behavior: "instant" }));
  await settle(page);
  const boxes = await Promise.all([first, ...others].map(boxOf));
  const left = Math.min(...boxes.map(({ x }) => x)) - marginPx;
  const top = Math.min(...boxes.map(({ y }) => y)) - marginPx;
  const right = Math.max(...boxes.map(({ x, width }) => x + width)) + marginPx;
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + marginPx;
  if (top < 0 || bottom > page.viewportSize()!.height)
    throw new Error(`${first} does not fit into the window.`);
  const clip = { x: left, y: top, width: right - left, height: bottom - top };
  return encode(await page.screenshot({ clip, animations: "disabled" }));
}

export async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (box === null) throw new Error(`${locator} is not visible. Has the lesson changed?`);
  return box;
}

async function settle(page: Page): Promise<void> {
  await page.mouse.move(0, 0);
  await expect(page.locator("[aria-busy=true]")).toHaveCount(0);
  await page.evaluate(() => document.fonts.ready);
}

const encode = (png: Buffer): Promise<Buffer> =>
  sharp(png)
    .resize({ width: maxWidthPx, withoutEnlargement: true })
    .webp({ quality: 55, effort: 6, smartSubsample: true })
    .toBuffer();
