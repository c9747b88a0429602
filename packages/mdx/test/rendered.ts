import { getMDXComponent } from "mdx-bundler/client/index.js";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { compileLesson } from "../src/compile.ts";
import type { LessonIR } from "../src/model/ir.ts";

/** The HTML of a lesson's text, with empty elements for cells and diagrams. */
export async function rendered(lesson: LessonIR): Promise<string> {
  const Text = getMDXComponent(await compileLesson(lesson));
  const html = renderToStaticMarkup(
    createElement(Text, { components: { Cell: "output", MermaidBlock: "canvas" } }),
  );
  return html.replace(/<link [^>]*>|\n/g, "");
}
