import { getMDXComponent } from "mdx-bundler/client/index.js";
import { tmpdir } from "node:os";
import * as React from "react";
import { renderToStaticMarkup } from "react-dom/server";
import * as runtime from "react/jsx-runtime";
import { expect, test } from "vitest";
import { head } from "../../test/mistakes/texts.ts";
import { compileLesson } from "../compile.ts";
import { openFolder } from "../files/course-folder.ts";
import { readBlocks } from "../notebook/index.ts";
import { textElements } from "../text/element-names.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { loadComponents } from "./load-components.ts";

const rule = "export const Rule = ({ children }) => <strong>Rule: {children}</strong>;";

/** The text as the site joins it from the compiled lesson and its bundle. */
async function htmlOf(text: string) {
  const reading = parseLesson(head + text, { file: "lesson.mdx", slug: "own", elements: textElements });
  expect(reading.problems).toBeUndefined();
  const { lesson } = reading;
  const bundle =
    lesson.components && (await loadComponents(openFolder(tmpdir()), "lesson.mdx", lesson.components));
  expect(bundle?.problems).toBeUndefined();
  const components = bundle?.value.evaluate((name) => (name === "react" ? React : runtime));
  const Text = getMDXComponent(await compileLesson(lesson));
  return renderToStaticMarkup(React.createElement(Text, { components: { ...components } })).replaceAll(
    "\n",
    "",
  );
}

test("a lesson defines a component, and its page follows a change of the definition", async () => {
  const text = `${rule}\r\n\r\n<Rule>Vote *once*.</Rule>`;
  expect(await htmlOf(text)).toBe("<strong>Rule: Vote <em>once</em>.</strong>");
  expect(await htmlOf(text.replace("Rule: ", "Law: "))).toBe("<strong>Law: Vote <em>once</em>.</strong>");
});

test("definitions use hooks, other definitions and computed attributes, as in ordinary MDX", async () => {
  const text = `<Count from={nodes.length} format={(n) => n + "!"} {...{ as: "i" }} />

Of {nodes.length}: {nodes.map((node) => <Kit.Rule key={node}>{node}</Kit.Rule>)}

import { createContext, use, useState } from "react";
export const nodes = ["A", "B"]; // the cluster
export const Unit = createContext("votes");
${rule}
export const Kit = { Rule };
export function Count({ from, format, as: Tag }) {
  const [count, setCount] = useState(from);
  return <Tag onClick={() => setCount(window.length)}>{format(count)} {use(Unit)}</Tag>;
}`;
  expect(await htmlOf(text)).toBe(
    "<i>2! votes</i><p>Of 2: <strong>Rule: A</strong><strong>Rule: B</strong></p>",
  );
});

test("a lesson keeps its own values named `inputs` and `Total`", async () => {
  const text =
    "export const inputs = [1, 2];\nexport const Total = 3;\n\nAdd {inputs.length} to get {Total}.";
  expect(await htmlOf(text)).toBe("<p>Add 2 to get 3.</p>");
});

test.each([`${rule}\n\n<Rule>Vote.</Rule>`, "It is {cells.sum}."])("a notebook refuses %j", (text) => {
  expect(readBlocks(text).problems[0].line).toBe(1);
});
