import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { sitePages } from "@lightcone/mdx/load";
import { expect, test } from "vitest";

test("a lesson can link to every page of the site, and to no other", async () => {
  const files = await readdir(join(import.meta.dirname, "../app"), { recursive: true });
  const pages = files
    .map((file) => `/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith("/page.tsx") && !file.includes("["))
    .filter((file) => !file.startsWith("/embed/")) // these pages are for frames in other sites
    .map((file) => file.slice(0, -"page.tsx".length));
  expect([...sitePages].sort()).toEqual(pages.sort());
});
