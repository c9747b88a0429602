import { compiled } from "@lightcone/site-builder/folders";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { guideGroups } from "./groups.ts";

test("every guide is in exactly one group", () => {
  const files = readdirSync(compiled.guides).filter((name) => name.endsWith(".md"));
  expect(guideGroups.flatMap(({ slugs }) => slugs.map((slug) => `${slug}.md`)).sort()).toEqual(files.sort());
});

test("the table in the README has the same groups and guides, in the same order", () => {
  const readme = readFileSync(join(compiled.guides, "../README.md"), "utf8");
  const section = readme.split(/^## /m).find((text) => text.startsWith("Documentation"))!;
  const table = section.match(/^\|.*/gm)!.join("\n");
  const listed = [...table.matchAll(/\*\*(.+?)\*\*|\(docs\/([\w-]+)\.md\)/g)].map(
    ([, title, slug]) => title ?? slug,
  );
  expect(listed).toEqual(guideGroups.flatMap(({ title, slugs }) => [title, ...slugs]));
});
