/** Imports between the folders of this package point one way. */
import { posix } from "node:path";
import { findImports, orderProblems, readSources, type Source } from "@lightcone/config/folder-order";
import { expect, test } from "vitest";

/** From the bottom to the top. */
const folders = [".", "session", "notebook-files", "ui", "editor", "figures", "lesson", "pages", "index.ts"];

/** The state of a page. */
const withoutViews = /^session\//;

function problemsIn({ path, text }: Source): string[] {
  if (!withoutViews.test(path)) return orderProblems({ path, text }, folders, { allowsOnDemand: true });
  if (path.endsWith(".tsx")) return [`${path} is a view`];
  const isView = (name: string) =>
    name.startsWith(".")
      ? !withoutViews.test(posix.join(posix.dirname(path), name))
      : /^(react|#)/.test(name);
  const views = Object.values(findImports(text)).flat().filter(isView);
  return views.map((name) => `${path} imports ${name}, which is for views`);
}

test("the state imports no view, and a view only imports from lower folders", () => {
  const sources = readSources(import.meta.dirname);
  expect(sources.map(({ path }) => path)).toContain("session/runner.ts");
  expect(sources.flatMap(problemsIn)).toEqual([]);
});

test.each([
  ["session/store.ts", 'import { useState } from "react";', "is for views"],
  ["session/lab/lab.ts", 'import type {\n  Check,\n} from "../../pages/lab/results.tsx";', "is for views"],
  ["session/runner.ts", 'void import("../lesson/cell/cell.tsx");', "is for views"],
  ["session/store.ts", 'export { useLoaded } from "../ui/use-loaded.ts";', "is for views"],
  ["session/status.tsx", "", "is a view"],
  ["figures/nodes.tsx", 'import { Cell } from "../lesson/cell/cell.tsx";', "from a higher folder"],
  [
    "lesson/cell/bar.tsx",
    'import type { Check } from "../../pages/lab/results.tsx";',
    "from a higher folder",
  ],
  ["unlisted/view.tsx", "", "add its folder"],
])("%s with %j is rejected", (path, text, why) => {
  expect(problemsIn({ path, text })).toEqual([expect.stringContaining(why)]);
});
