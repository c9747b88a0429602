import { describe, expect, test } from "vitest";
import { guideEntries } from "../search/guide-entries.ts";
import { guideRanking } from "../search/ranking.ts";
import { createSearch } from "../search/search-entries.ts";
import { pageOf } from "./entry-point.ts";
import type { EntryPoint, Item } from "@lightcone/site-builder/reference";
import { realGuides } from "./fixtures/guides.ts";
import { neededDocs } from "./needed.ts";

const guides = await realGuides();
const search = createSearch(guideEntries({ entryPoints: [], guides }), guideRanking);
const linksOf = (some) => some.flatMap(({ lesson }) => Object.values(lesson.targets).map(({ url }) => url));

describe("the guides", () => {
  test.each(["testing-services", "typescript", "debugging", "lesson-syntax"])(
    "have only live examples in %s",
    (name) => {
      const { body, cells } = guides.find(({ slug }) => slug === name)!.lesson;
      expect(cells).toHaveLength(body.match(/^```ts\b/gm).length);
    },
  );

  test("begin with a summary in whole sentences", () => {
    expect(guides.filter(({ lesson }) => !/\.$/.test(lesson.summary)).map(({ slug }) => slug)).toEqual([]);
  });

  test.each([
    ["TypeScript", "typescript/"],
    ["python", "typescript/"],
    ["java", "typescript/"],
    ["debug", "debugging/"],
    ["share link", "debugging/#share"],
  ])("are found by “%s”", (question, place) => {
    expect(search(question)[0]?.entry.url).toBe(`/docs/${place}`);
  });

  test.each([
    ["Canvas", "grading"],
    ["can I use the course offline", "tour"],
    ["how do I print a value to debug my handler", "debugging"],
    ["how do I give a student an extension", "grading"],
    ["how do I deploy to GitHub Pages", "managing-a-course"],
    ["how do I turn a lesson into slides", "managing-a-course"],
  ])("answer “%s” among the first three results", (question, slug) => {
    const urls = search(question).map(({ entry }) => entry.url);
    expect(urls.slice(0, 3)).toContainEqual(expect.stringContaining(`/docs/${slug}/`));
  });

  test("for contributors come after others, but are found by their own subjects", () => {
    expect(search("my tests fail")[0].entry.url).not.toContain("code-style");
    expect(search("quick and deep tests")[0].entry.url).toContain("code-style");
  });

  test("link to each other and to the reference of protocols", () => {
    expect(linksOf(guides)).toEqual(expect.arrayContaining(["/docs/exercises/", "/docs/protocols/raft/"]));
  });
});

describe("the guides of a small course", async () => {
  const needed = neededDocs({ opening: null, parts: [], labs: [] });
  const published = await realGuides((slug) => needed.has(slug));

  test("lead to a note in place of the pages that it lacks", () => {
    const others = linksOf(published).filter(
      (url) => !/^\/assets\//.test(url) && !needed.has(/^\/docs\/(.+)\//.exec(url)?.[1]),
    );
    expect(new Set(others)).toEqual(new Set(["/docs/#whole-manual"]));
  });

  test("need no Mermaid, which would add megabytes to every site", () => {
    expect(
      published.filter(({ lesson }) => /^```mermaid/m.test(lesson.body)).map(({ slug }) => slug),
    ).toEqual([]);
  });
});

test("the page of an entry point has anchors, links between names, and a cell for each example", () => {
  const seed = { name: "seed", type: "Seed<1>", isOptional: true, preset: "1", comment: "", file: "" };
  const item: Item = {
    name: "runOnce",
    kind: "function",
    signature: "function runOnce(): void",
    file: "a.ts",
    line: 3,
    comment: "Like `once`, if a <b.",
    members: [seed],
    examples: ["1;", "2;"],
    links: { Seed: "other/#Seed" },
  };
  const own: EntryPoint = {
    module: "lightcone/own",
    slug: "own",
    comment: "",
    items: [item, { ...item, name: "once", examples: [] }],
  };
  const [section, ...cells] = pageOf(own, [own]).blocks.slice(-3);
  for (const part of [
    '<p>Like <a href="/docs/own/#once"><code>once</code></a>, if a &lt;b.</p>',
    '<div id="runOnce.seed">',
    '?: <a href="/docs/other/#Seed">Seed</a>&lt;1&gt; = 1',
  ])
    expect(section).toMatchObject({ id: "runOnce", html: expect.stringContaining(part) });
  expect(cells).toMatchObject([
    { id: "run-once", source: "1;" },
    { id: "run-once-2", source: "2;" },
  ]);
});
