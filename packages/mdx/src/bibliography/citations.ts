/** Gives every cited work its own `Cite` element. This runs when all anchors are known, so it changes none. */
import { SKIP, visit } from "unist-util-visit";
import {
  brackets,
  type Citation,
  idsIn,
  isLikeCitation,
  keysIn,
  readBrackets,
  readIds,
} from "./citation-syntax.ts";
import { findForeignCitations } from "./foreign-citations.ts";
import { howToLoadWorks } from "../diagnostics/bibliography-advice.ts";
import { asWarning, startOf } from "../diagnostics/problem.ts";
import type { MdxElement } from "../text/elements.ts";
import { isSeparator } from "../text/escaped-citations.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";
import { readMentions } from "../text/mentions.ts";
import { proseNumbers } from "../text/prose-numbers.ts";
import type { TreeNode } from "../model/tree.ts";

type Text = Extract<TreeNode, { type: "text" }>;
type Inline = Extract<TreeNode, { type: "mdxJsxTextElement" }>;

/** `keys` are those of `LessonSource`. */
export function withCitations(lesson: LessonIR, keys: readonly string[] | undefined): LessonIR {
  const { file } = lesson;
  const tree = lesson.tree!;
  const known = keys ?? [];
  const warnings: LessonProblem[] = [];
  const verbatim = new Set<TreeNode>();
  let isChanged = false;

  function fromText(node: Text, next: TreeNode | undefined): TreeNode[] {
    const withRole = next?.type === "inlineCode" ? `${node.value}\`${next.value}\`` : node.value;
    for (const { index, message, hint } of findForeignCitations(withRole))
      if (index < node.value.length)
        warnings.push(asWarning({ file, ...startOf(sliceOf(node, index)), message, hint }));
    if (!node.value.includes("@")) return [];
    const pieces: TreeNode[] = [];
    let end = 0;
    for (const { 0: written, index } of node.value.matchAll(brackets)) {
      const citation = readBrackets(written);
      if (citation === null) continue;
      const place = sliceOf(node, index, index + written.length);
      const unknown = idsIn(citation).find((id) => !known.includes(id));
      if (unknown === undefined) {
        pieces.push(sliceOf(node, end, index), elementOf(citation, place));
        end = index + written.length;
      } else if (isLikeCitation(written) || idsIn(citation).some((id) => known.includes(id)))
        warnOfUnknown(place, unknown);
    }
    const rest = sliceOf(node, end);
    // Formatting ends a text node, and with it the part of the brackets that we can see.
    const cut = keysIn(/\[[^[\]]*$/.exec(rest.value)?.[0] ?? "").find((id) => known.includes(id));
    if (cut !== undefined && !isSeparator(next))
      warn(rest, `the citation of \`${cut}\` is not plain text`, "Remove its formatting");
    return end === 0 ? [] : [...pieces, rest];
  }
  function warnOfUnknown(node: TreeNode, id: string): void {
    if (keys)
      warn(node, `the course's bibliography has no usable work \`${id}\``, "Correct the key or its entry");
    else warn(node, `the course has no bibliography with the work \`${id}\``, howToLoadWorks);
  }
  function warn(node: TreeNode, reason: string, remedy: string): void {
    const message = `${reason}, so these brackets stay text`;
    const hint = `${remedy}, or write \`\\@\` if this is not a citation.`;
    warnings.push(asWarning({ file, ...startOf(node), message, hint }));
  }

  visit(tree, (node, place, parent) => {
    if (parent === undefined || place === undefined) return;
    let pieces: TreeNode[] = [];
    if (isVerbatim(node) || verbatim.has(parent)) verbatim.add(node);
    if ("attributes" in node && node.name === "Cite") pieces = fromElement(node, known);
    else if (node.type === "text" && !verbatim.has(node))
      pieces = fromText({ ...node, position: node.position ?? parent.position }, parent.children[place + 1]);
    if (pieces.length === 0) return;
    isChanged = true;
    (parent.children as TreeNode[]).splice(place, 1, ...pieces);
    return [SKIP, place + pieces.length];
  });
  return {
    ...lesson,
    ...(isChanged ? { mentions: readMentions(tree, file).mentions, numbers: proseNumbers(tree) } : {}),
    ...(warnings.length > 0 && { warnings: [...(lesson.warnings ?? []), ...warnings] }),
  };
}

/** Whether brackets in a node always stay text. */
export const isVerbatim = (node: TreeNode): boolean =>
  /^(?:link|linkReference|heading)$/.test(node.type) ||
  /^(?:a|code|pre|kbd|samp|tt|svg|h\d|Term)$/.test(
    ("attributes" in node ? node.name : (node.data as { hName?: string } | undefined)?.hName) ?? "",
  );

function sliceOf(node: Text, from: number, to?: number): Text {
  const lines = node.value.slice(0, from).split("\n");
  const { line, column } = startOf(node);
  const place = {
    line: line + lines.length - 1,
    column: (lines.length > 1 ? 1 : column) + lines.at(-1)!.length,
  };
  const position = node.position && { ...node.position, start: { ...node.position.start, ...place } };
  return { type: "text", value: node.value.slice(from, to), position };
}

/** The id of a single work may contain a comma too. */
function fromElement(node: MdxElement, keys: readonly string[]): TreeNode[] {
  const named = (name: string) => node.attributes.find((one) => "name" in one && one.name === name);
  const ids = named("id")?.value;
  if (typeof ids !== "string" || !ids.includes(",") || keys.includes(ids)) return [];
  const group = elementOf(readIds(ids, named("inText") !== undefined, ""), node);
  const at = named("at");
  if (at) group.children.findLast((child) => child.type === "mdxJsxTextElement")!.attributes.push(at);
  return [group];
}

function elementOf(citation: Citation, { position }: TreeNode): Inline {
  const element = (name: string, values: Record<string, string>, children: Inline["children"]): Inline => ({
    type: "mdxJsxTextElement",
    name,
    attributes: Object.entries(values).map(([name, value]) => ({
      type: "mdxJsxAttribute",
      name,
      value,
      position,
    })),
    children,
    position,
  });
  const children = citation.map((part): Text | Inline =>
    typeof part === "string"
      ? { type: "text", value: part, position }
      : element("Cite", { id: part.id, form: part.form, ...(part.at !== "" && { at: part.at }) }, []),
  );
  return element("span", { className: "lc-citation" }, children);
}
