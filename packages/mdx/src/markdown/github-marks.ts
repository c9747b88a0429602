/** GitHub's alerts and emoji, for notes and MDX alike. */
import type { Translation } from "@lightcone/base";
import remarkGemoji from "remark-gemoji";
import { remarkAlert } from "remark-github-blockquote-alert";
import { SKIP, visit } from "unist-util-visit";
import { textOf } from "../text/tree.ts";
import type { Tree } from "../model/tree.ts";
import { boxName } from "../text/own-words.ts";

/** The plugin gets only whole words. It would also find an emoji in the key `user:100:name` and the path `users/:id:`. */
export function showEmoji(tree: Tree): void {
  const convert = remarkGemoji();
  visit(tree, (node) => {
    if ("name" in node && /^(?:code|svg)$/.test(node.name ?? "")) return SKIP;
    if (node.type !== "text") return;
    node.value = node.value.replace(/(?<![\w:]|\w\/)(?::[\w+-]+:)+(?!\w)/g, (value) => {
      const word: Tree = { type: "root", children: [{ type: "text", value }] };
      convert(word);
      return textOf(word);
    });
    return;
  });
}

/** `> \[!NOTE]` is text. An empty text before it keeps the later steps from finding a marker. */
export function keepEscapedMarkers(tree: Tree, text: string): void {
  visit(tree, "blockquote", ({ children }) => {
    for (const block of children)
      if (block.type === "paragraph" && text.startsWith("\\[!", block.position?.start.offset))
        block.children.unshift({ type: "text", value: "" });
  });
}

export function showAlerts(tree: Tree, translation?: Translation): void {
  visit(tree, "blockquote", ({ children }) => {
    for (const block of children) {
      if (block.type !== "paragraph") continue;
      const first = (block.children[0] ??= { type: "text", value: "" });
      // The plugin would drop text on the line of the marker.
      if (first.type === "text") first.value = first.value.replace(/^(\[!\w+\])(?=.)/, "$1\n");
    }
  });
  (remarkAlert as () => (tree: Tree) => void)()(tree);
  if (translation === undefined) return;
  visit(tree, "paragraph", ({ data, children }) => {
    if (String(data?.hProperties?.["className"]) === "markdown-alert-title")
      children.push(boxName(textOf(children.pop()!), translation));
  });
}
