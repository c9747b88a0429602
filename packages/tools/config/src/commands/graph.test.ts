import { expect, test } from "vitest";
import { currentGraph, drawGraph, shownGraph } from "../../bin/graph.mjs";

test("packages/tools/config/README.md shows the current graph", () => {
  expect(shownGraph(), "packages/tools/config/README.md is out of date; run npm run generate").toBe(
    currentGraph(),
  );
});

test("draws each dependency once, in order, without libraries and config", () => {
  const picture = drawGraph([
    {
      name: "@lightcone/site",
      dependencies: { "@lightcone/mdx": "*", next: "16" },
      devDependencies: { "@lightcone/mdx": "*", "@lightcone/config": "*" },
    },
    { name: "@lightcone/content", nx: { implicitDependencies: ["@lightcone/authoring"] } },
  ]);
  expect(picture).toBe(
    ["```mermaid", "flowchart TD", "  content -.-> authoring", "  site --> mdx", "```"].join("\n"),
  );
});
