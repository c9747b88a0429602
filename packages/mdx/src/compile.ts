import { transformerMetaHighlight } from "@shikijs/transformers";
import { bundleMDX } from "mdx-bundler";
import { type LineElement, rehypePrettyCode } from "rehype-pretty-code";
import type { Processor } from "unified";
import { withTargets } from "./files/written-addresses.ts";
import { emptyHeaders } from "./text/empty-headers.ts";
import { loadHighlighter } from "./render/highlighter.ts";
import type { LessonIR } from "./model/ir.ts";
import { withKnownListings } from "./render/known-listings.ts";
import { lessonPlugin } from "./render/lesson-plugin.ts";
import { type PageLayout, pageLayout } from "./render/page-layout.ts";
import { themes } from "./theme/code-colors.ts";
import type { Tree } from "./model/tree.ts";
import { typeset } from "./text/typeset.ts";
import { htmlOptions } from "./text/html-options.ts";

export { labHtml, paragraphsOf } from "./labs/lab-text.ts";
export { orderOfCells } from "./model/lesson-code.ts";
export { markdownHtml } from "./exercises/markdown-html.ts";
export { keyPointsHtml, leadHtml, taskHtml } from "./render/extracts.ts";
export { foldedImports } from "./render/folded-imports.ts";

type Compiled = Pick<LessonIR, "tree" | "formerAnchors"> &
  Partial<Pick<LessonIR, "inputs" | "file" | "targets" | "format" | "notation" | "translation">>;

/** The last code of each tree. A preview renders a lesson several times between two saves. */
const compiled = new WeakMap<Tree, { readonly settings: string; readonly code: string }>();

/**
 * Compiles a lesson to code for `getMDXComponent` of mdx-bundler. The component needs `components` with `Cell`, which gets the `id`
 * of a cell and its inputs as children, and with every other element that the lesson uses. Without `inputs`, the elements of inputs
 * stay in the text.
 * MDX is code: compile only lessons that you trust.
 */
export async function compileLesson(
  { tree, formerAnchors, inputs = [], file, targets, format, notation, translation }: Compiled,
  layout: PageLayout = {},
): Promise<string> {
  const settings = JSON.stringify([
    formerAnchors,
    inputs,
    file,
    targets,
    format,
    notation,
    layout,
    translation?.areas["text"],
  ]);
  const known = compiled.get(tree as Tree);
  if (known?.settings === settings) return known.code;
  const { code } = await bundleMDX({
    source: "\n", // not read, because the lesson is already parsed
    cwd: process.cwd(),
    mdxOptions: (options) => ({
      ...options,
      remarkRehypeOptions: htmlOptions(translation),
      remarkPlugins: [
        [startFromTree, tree],
        [withTargets, { file, targets }],
        emptyHeaders,
        [lessonPlugin, { formerAnchors, inputs }],
        [pageLayout, layout],
      ],
      rehypePlugins: [
        [typeset, { notation, format }],
        [rehypePrettyCode, codeOptions],
      ],
    }),
  });
  compiled.set(tree as Tree, { settings, code });
  return code;
}

/** A remark plugin that replaces the parser. Later plugins change the tree, so they get a copy. */
function startFromTree(this: Processor, tree: Tree): void {
  this.parser = () => structuredClone(tree);
}

const codeOptions = {
  theme: themes,
  keepBackground: false,
  grid: false,
  bypassInlineCode: true,
  transformers: [transformerMetaHighlight({ className: "lc-marked-line" })],
  getHighlighter: async () => withKnownListings(await loadHighlighter()),
  // Long lines wrap, as in cells.
  onVisitLine(line: LineElement) {
    const [first] = line.children;
    const text = first?.type === "element" && first.children[0];
    const { length } = /^ */.exec(text && text.type === "text" ? text.value : "")![0];
    if (length > 0) line.properties["style"] = `--indent:${length}`;
  },
};
