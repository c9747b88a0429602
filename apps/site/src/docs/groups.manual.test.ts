import { compiled } from "@lightcone/site-builder/folders";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { guideGroups } from "./groups.ts";

const files = readdirSync(compiled.guides).filter((name) => name.endsWith(".md"));

test("every guide is in exactly one group", () => {
  expect(guideGroups.flatMap(({ slugs }) => slugs.map((slug) => `${slug}.md`)).sort()).toEqual(
    [...files, "changelog.md"].sort(),
  );
});

test("the overview lists every guide, in the same order", () => {
  const list = readFileSync(join(compiled.guides, "overview.md"), "utf8").split("## All pages")[1]!;
  expect(list.toLowerCase().match(/[\w-]+(?=\.md\))/g)).toEqual(guideGroups.flatMap(({ slugs }) => slugs));
});

test("the released anchors of the groups still exist", () => {
  expect(guideGroups.flatMap(({ id, formerIds = [] }) => [id, ...formerIds])).toEqual(
    expect.arrayContaining([
      "learn",
      "teach",
      "write",
      "test-your-system",
      "test-a-protocol",
      "test-a-real-system",
      "contribute",
    ]),
  );
});
