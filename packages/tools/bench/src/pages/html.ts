import { gzipSync } from "node:zlib";
import { median } from "../report.ts";
import type { Tab } from "../waits/devices.ts";

/** The sizes of all lessons as the host sends them. */
export async function htmlSizes({ page, site }: Tab): Promise<Record<string, number>> {
  const read = async (path: string) => {
    const response = await fetch(site + path);
    if (!response.ok) throw new Error(`The host answered ${response.status} for ${path}.`);
    return response.text();
  };
  const paths = new Set((await read("lessons/cap/")).match(/(?<=href="\/)lessons\/[\w-]+\/(?=")/g));
  if (paths.size === 0) throw new Error("The lesson cap links to no lesson.");
  const plain: number[] = [];
  const gzipped: number[] = [];
  const elements: number[] = [];
  for (const path of paths) {
    const html = await read(path);
    plain.push(Buffer.byteLength(html) / 1000);
    gzipped.push(gzipSync(html).length / 1000);
    elements.push(await page.evaluate(countElements, html));
  }
  return {
    lessons: paths.size,
    ...spreadOf("kB", plain),
    ...spreadOf("kB gzipped", gzipped),
    ...spreadOf("elements", elements),
  };
}

const countElements = (html: string) =>
  new DOMParser().parseFromString(html, "text/html").querySelectorAll("*").length;

const spreadOf = (unit: string, values: readonly number[]) => ({
  [`${unit}, median`]: median(values),
  [`${unit}, least`]: Math.min(...values),
  [`${unit}, greatest`]: Math.max(...values),
});
