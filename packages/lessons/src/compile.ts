import { createProcessor } from "@mdx-js/mdx";
import { build } from "esbuild";
import rehypeKatex from "rehype-katex";
import { type LineElement, rehypePrettyCode } from "rehype-pretty-code";
import { katexOptions } from "./formulas.ts";
import { loadHighlighter } from "./highlighter.ts";
import type { LessonIR } from "./ir.ts";
import { lessonPlugin } from "./lesson-plugin.ts";
import { themes } from "./themes.ts";

export { markdownHtml } from "./exercises/markdown-html.ts";
export { type Guide, type GuideBlock, readGuide } from "./guide.ts";
export { highlight } from "./highlighter.ts";

type Compiled = Pick<LessonIR, "tree" | "formerAnchors"> & Partial<Pick<LessonIR, "inputs">>;

/**
 * Compiles a lesson to the body of a function with the parameters `React`, `ReactDOM` and `_jsx_runtime`, as `getMDXComponent` of
 * mdx-bundler calls it. The function returns a module, whose default export is a component. The component needs `components` with
 * `Cell`, which gets the `id` of a cell and its inputs as children, and with every other element that the lesson uses. Without
 * `inputs`, the elements of inputs stay in the text.
 * MDX is code: compile only lessons that you trust.
 */
export async function compileLesson({ tree, formerAnchors, inputs = [] }: Compiled): Promise<string> {
  const processor = createProcessor({
    remarkPlugins: [[lessonPlugin, { formerAnchors, inputs }]],
    rehypePlugins: [
      [rehypeKatex, katexOptions],
      [
        rehypePrettyCode,
        {
          theme: themes,
          keepBackground: false,
          grid: false,
          bypassInlineCode: true,
          getHighlighter: loadHighlighter,
          // Long lines wrap, as in cells; see `highlight`.
          onVisitLine(line: LineElement) {
            const [first] = line.children;
            const text = first?.type === "element" && first.children[0];
            const { length } = /^ */.exec(text && text.type === "text" ? text.value : "")![0];
            if (length > 0) line.properties["style"] = `--indent:${length}`;
          },
        },
      ],
    ],
  });
  // Plugins change the tree, so they get a copy. The types of the processor expect a program here.
  const program = await processor.run(structuredClone(tree) as never);
  return bundle(String(processor.stringify(program)));
}

/** Puts a module and the packages that it imports into the body of a function. */
async function bundle(module: string): Promise<string> {
  const given = "name => name === 'react' ? React : name === 'react-dom' ? ReactDOM : _jsx_runtime";
  const { outputFiles } = await build({
    stdin: { contents: module, resolveDir: process.cwd() },
    bundle: true,
    external: ["react", "react-dom", "react/jsx-runtime"],
    format: "cjs",
    banner: { js: `const module = {}, require = ${given};` },
    footer: { js: "return module.exports;" },
    minify: true,
    write: false,
  });
  return outputFiles[0]!.text;
}
