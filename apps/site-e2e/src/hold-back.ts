import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { folderOf } from "./sites.ts";

/** The address of any script, also with the query of a repeated request. */
export const anyScript = /\.js(\?|$)/;

/** Holds back the scripts of the test course that contain a word, until the test lets them arrive or fail. */
export async function holdBack(page: Page, word: string) {
  const folder = join(folderOf("root"), "_next/static/chunks");
  const scripts = readdirSync(folder).filter(
    (name) => name.endsWith(".js") && readFileSync(join(folder, name)).includes(word),
  );
  if (scripts.length === 0) throw new Error(`No script of the site contains "${word}".`);
  let decide: (arrives: boolean) => void;
  const decision = new Promise<boolean>((resolve) => (decide = resolve));
  for (const name of scripts)
    await page.route(`**/${name}*`, async (route) => ((await decision) ? route.continue() : route.abort()));
  return { release: () => decide(true), fail: () => decide(false) };
}
