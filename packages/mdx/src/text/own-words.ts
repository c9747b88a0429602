/** The words that Lightcone adds to the tree of a text. */
import { textMessages, type Translation, translator } from "@lightcone/base";
import { textOf } from "./tree.ts";
import type { TreeNode } from "../model/tree.ts";

const theorems = ["definition", "theorem", "lemma", "proposition", "corollary", "proof"] as const;
const alerts = ["note", "tip", "important", "warning", "caution"] as const;

/** Translates the name of a box, such as "Lemma 2" or "NOTE". If that is impossible, the node is marked as English. */
export function boxName(
  name: string,
  translation: Translation | undefined,
): Extract<TreeNode, { type: "text" | "emphasis" }> {
  const [kind, number = ""] = name.toLowerCase().split(" ");
  const key = [...theorems, ...alerts].find((each) => each === kind);
  if (key === undefined || translation === undefined) return { type: "text", value: name };
  const t = translator(textMessages, translation);
  const text = { type: "text", value: t(key, { number }).trim(), data: { english: name } as object } as const;
  if (!t.isMissing(key)) return text;
  return { type: "emphasis", data: { hName: "span", hProperties: t.mark(key) }, children: [text] };
}

/** The text of a node with the English names of boxes. Anchors and checks use it, so that no translation changes them. */
export function untranslatedText(node: TreeNode): string {
  if ("children" in node) return node.children.map(untranslatedText).join("");
  return (node.data as { english?: string } | undefined)?.english ?? textOf(node);
}

/** The words that remark-rehype writes around footnotes. */
export function footnoteWords(translation: Translation | undefined) {
  const t = translator(textMessages, translation);
  return {
    footnoteLabel: t("footnotes"),
    footnoteLabelProperties: { className: ["sr-only"], ...(t.isMissing("footnotes") && { lang: "en" }) },
    footnoteBackLabel: (index: number, use: number) =>
      t("backToText", { number: `${index + 1}${use > 1 ? `-${use}` : ""}` }),
  };
}
