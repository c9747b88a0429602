import { compiled } from "@lightcone/site-builder/folders";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { guideGroups } from "./groups.ts";

const files = readdirSync(compiled.guides).filter((name) => name.endsWith(".md"));

test("every guide is in exactly one group", () => {
  expect(guideGroups.flatMap(({ slugs }) => slugs.map((slug) => `${slug}.md`)).sort()).toEqual(files.sort());
});

test("the README links every section to its first guide, in the same order", () => {
  const readme = readFileSync(join(compiled.guides, "../README.md"), "utf8");
  const section = readme.split(/^## /m).find((text) => text.startsWith("Documentation"))!;
  const links = [...section.matchAll(/^\| \[(.+?)\]\(docs\/([\w-]+)\.md\)/gm)];
  expect(links.map(([, title, slug]) => [title, slug])).toEqual(
    guideGroups.map(({ title, slugs }) => [title, slugs[0]]),
  );
});

test("the overview lists every guide, in the same order", () => {
  const list = readFileSync(join(compiled.guides, "overview.md"), "utf8").split("## All guides")[1]!;
  expect(list.match(/[\w-]+(?=\.md\))/g)).toEqual(guideGroups.flatMap(({ slugs }) => slugs));
});

test("the released anchors of the groups still exist", () => {
  expect(guideGroups.flatMap(({ id, formerId }) => [id, formerId])).toEqual(
    expect.arrayContaining(["learn", "teach", "test-your-system", "contribute"]),
  );
});

test("the manual has at most 42,000 words", () => {
  const text = files.map((name) => readFileSync(join(compiled.guides, name), "utf8")).join("\n");
  expect(text.match(/\S+/g)!.length, "counted as by wc -w").toBeLessThanOrEqual(42_000);
});
