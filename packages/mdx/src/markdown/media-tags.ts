/** `<img>`, `<video>`, `<audio>` and `<iframe>` in MDX. They pass through the reader for the HTML of notes, so the same rules hold. */
import { toHtml } from "hast-util-to-html";
import { SKIP, visit } from "unist-util-visit";
import { startOf, type Warn } from "../diagnostics/problem.ts";
import { mediaElements } from "../text/element-names.ts";
import { readElement, type MdxElement } from "../text/elements.ts";
import type { LessonProblem } from "../model/ir.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import type { Content, HtmlElement } from "./from-html.ts";
import { withSafeHtml } from "./safe-html.ts";

const isMedium = (node: TreeNode | undefined): node is MdxElement =>
  node !== undefined && "attributes" in node && mediaElements.includes(node.name ?? "");

/** Replaces these elements with the nodes that a note has for them. */
export function readMediaTags(tree: Tree, file: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  const report: Warn = (node, message, hint) => void problems.push({ file, ...startOf(node), message, hint });

  function asHtml(element: MdxElement): HtmlElement {
    const { values, places, problems: found } = readElement(element, file, { allowsObjects: true });
    problems.push(...found);
    for (const name of Object.keys(values).filter((each) => /^(?:style|class(?:Name)?|on.+)$/.test(each)))
      report(
        { position: { start: places[name]! } },
        `\`${element.name}\` cannot have \`${name}\``,
        'Remove it. For the size, write `width="300"`.',
      );
    const children = element.children
      .flatMap((child): TreeNode[] => (child.type === "paragraph" ? child.children : [child]))
      .filter(isMedium)
      .map(asHtml);
    return {
      type: "element",
      tagName: element.name!,
      properties: values as HtmlElement["properties"],
      children,
    };
  }

  function convert(element: MdxElement): Content[] {
    const before = problems.length;
    const html: Tree = { type: "root", children: [{ type: "html", value: toHtml(asHtml(element)) }] };
    const media: Content[] = [];
    const safe = withSafeHtml(html, (_, message, hint) => report(element, message, hint));
    visit(safe, "image", (node) => void media.push({ ...node, position: element.position }));
    if (media.length === 0 && problems.length === before)
      report(
        element,
        `this \`${element.name}\` shows no file`,
        'Write `src="..."` in `<img>`, `<video>`, `<audio>` or `<iframe>`.',
      );
    return media;
  }

  visit(tree, (parent) => {
    // The reader of a question refuses all HTML in it.
    if ("name" in parent && /^(?:svg|Quiz|Predict)$/.test(parent.name ?? "")) return SKIP;
    if (!("children" in parent) || !parent.children.some(isMedium)) return;
    const needsParagraph = !("name" in parent) || !/^(?:a|p|span|t[dh]|h\d)$/.test(parent.name ?? "");
    const children: Content[] = [];
    parent.children.forEach((node, place, all) => {
      if (!isMedium(node)) return void children.push(node);
      const media = convert(node);
      if (node.type === "mdxJsxTextElement" || !needsParagraph) return void children.push(...media);
      const previous = all[place - 1];
      const last = children.at(-1);
      // As in a note, only a blank line ends a row of pictures.
      if (
        isMedium(previous) &&
        last?.type === "paragraph" &&
        node.position!.start.line <= previous.position!.end.line + 1
      )
        last.children.push({ type: "text", value: " " }, ...(media as typeof last.children));
      else children.push({ type: "paragraph", children: media, position: node.position } as Content);
    });
    Object.assign(parent, { children });
    return;
  });
  return problems;
}
