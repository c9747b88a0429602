/** Imports between the folders of this package point one way. */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";

/** From the bottom to the top. */
const folders = ["session", "ui", "editor", "figures", "lesson", "pages"];

/** The state of a page. */
const withoutViews = /^session\//;

const folderOf = (path: string) => (path.includes("/") ? path.split("/")[0] : null);
const heightOf = (path: string) => (path === "index.ts" ? Infinity : folders.indexOf(folderOf(path)));
const modulesIn = (text: string, form: RegExp) => [...text.matchAll(form)].map(([, name]) => name);

/** A view may load a higher one on demand, and import its types. */
function problemsIn(path: string, text: string): string[] {
  if (path.includes("/") && heightOf(path) < 0) return [`${path}: add its folder to the list in this test`];
  const atOnce = modulesIn(text, /^(?:import|export) (?!type )(?:[^;"]* from )?"([^"]+)";/gm);
  const types = modulesIn(text, /^(?:import|export) type [^;"]* from "([^"]+)";/gm);
  const onDemand = modulesIn(text, /\bimport\("([^"]+)"\)/g);
  const isOwn = (name: string) => name.startsWith(".");
  const resolve = (name: string) => posix.join(posix.dirname(path), name);
  const isView = (name: string) =>
    isOwn(name) ? !withoutViews.test(resolve(name)) : /^(react|#)/.test(name);
  if (withoutViews.test(path)) {
    if (path.endsWith(".tsx")) return [`${path} is a view`];
    const views = [...atOnce, ...types, ...onDemand].filter(isView);
    if (views.length > 0) return views.map((name) => `${path} imports ${name}, which is for views`);
  }
  return [...atOnce, ...types.filter((name) => !onDemand.includes(name))]
    .filter((name) => isOwn(name) && heightOf(resolve(name)) > heightOf(path))
    .map((name) => `${path} imports ${name} from a higher folder`);
}

test("the state imports no view, and a view only imports from lower folders", () => {
  const paths = readdirSync(import.meta.dirname, { recursive: true })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path));
  expect(paths).toContain("session/runner.ts");
  const read = (path: string) => readFileSync(join(import.meta.dirname, path), "utf8");
  expect(paths.flatMap((path) => problemsIn(path, read(path)))).toEqual([]);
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
  expect(problemsIn(path, text)).toEqual([expect.stringContaining(why)]);
});
