import { library, names } from "@lightcone/cell-library";
import { notebook } from "@lightcone/notebook";
import { homesNeededBy } from "@lightcone/notebook/root-module";
import { executeChain } from "@lightcone/runtime";
import { describe, expect, test } from "vitest";
import { compiled } from "@lightcone/site-builder/folders";
import { createDocsSearch } from "../search/docs-search.ts";
import { namesOf } from "./names.ts";
import { pageOf } from "./entry-point.ts";
import { exampleLimits } from "./examples.ts";
import type { EntryPoint, Item } from "@lightcone/site-builder/reference";
import { firstGuide, readGuides } from "./sources.ts";

const importable = names.map((name) => ({
  module: name.slice(1),
  slug: name.slice("@lightcone/".length),
  comment: "",
  items: [],
}));
const guides = await readGuides(compiled.guides, importable);

describe("the guides", () => {
  test("begin with the first protocol, whose examples are all cells", () => {
    expect(guides[0]).toMatchObject({ slug: firstGuide, title: "Write a protocol in ten minutes" });
    expect(guides[0]!.blocks.filter((block) => block.kind === "listing" && block.language === "ts")).toEqual(
      [],
    );
  });

  test.each(["typescript", "debugging"])("have only live examples in %s", (name) => {
    const { blocks } = guides.find(({ slug }) => slug === name)!;
    expect(blocks.filter((block) => block.kind === "listing" && block.language === "ts")).toEqual([]);
  });

  test.each([
    ["TypeScript", "typescript/"],
    ["python", "typescript/"],
    ["java", "typescript/"],
    ["debug", "debugging/"],
    ["share link", "notebook/#share"],
  ])("are found by “%s”", (question, place) => {
    const search = createDocsSearch(namesOf({ entryPoints: [], guides }), "");
    expect(search(question).guides[0]?.entry.url).toBe(`/docs/${place}`);
  });

  test("link to each other in the site, and not to a repository without an address", () => {
    const { blocks } = guides.find(({ slug }) => slug === "simulation-model")!;
    const html = blocks.map((block) => (block.kind === "element" ? block.html : "")).join();
    expect(html).toContain('href="/docs/protocols/');
    expect(html).not.toMatch(/href="(?:null|[^"]*SPEC\.md)/);
  });

  const pages = guides.map(({ slug, blocks }) => ({
    slug,
    cells: blocks.filter((block) => block.kind === "cell"),
  }));
  test.each(pages.filter(({ cells }) => cells.length > 0))(
    "have cells that run in $slug",
    { tags: "deep" },
    async ({ cells }) => {
      await library.load(
        names.filter((name) => cells.some(({ source }) => source.includes(`${name.slice(1)}"`))),
      );
      await library.load(cells.flatMap(({ source }) => homesNeededBy(source)));
      const page = notebook(cells);
      const last = cells.filter(({ id }) =>
        cells.every((other) => !page.dependenciesOf(other.id).includes(id)),
      );
      const errors = last.flatMap(({ id }) => {
        const chain = page.chainOf(id).map((each) => cells.find((cell) => cell.id === each)!);
        return executeChain({ chain, ...exampleLimits }, { library, realm: globalThis }).error ?? [];
      });
      expect(errors).toEqual([]);
    },
  );
});

test("the page of an entry point has anchors, links between names, and a cell for each example", () => {
  const seed = { name: "seed", type: "Seed<1>", isOptional: true, preset: "1", comment: "", file: "" };
  const item: Item = {
    name: "runOnce",
    kind: "function",
    signature: "function runOnce(): void",
    file: "a.ts",
    line: 3,
    aliasOf: null,
    comment: "Like `once`, if a <b.",
    members: [seed],
    examples: ["1;", "2;"],
    links: { Seed: "other/#Seed" },
  };
  const own: EntryPoint = {
    module: "lightcone/own",
    slug: "own",
    comment: "",
    items: [item, { ...item, name: "once", aliasOf: "runOnce", examples: [] }],
  };
  const [alias, section, ...cells] = pageOf(own, [own]).blocks.slice(-4);
  expect(alias).toMatchObject({
    id: "once",
    html: expect.stringContaining('Another name for <a href="#runOnce">'),
  });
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
