/** Theorems, definitions and proofs: `> [!THEOREM #anchor] Title`. The form extends GitHub's alerts, so notes and MDX share it. */
import type { Translation } from "@lightcone/base";
import { SKIP, visit } from "unist-util-visit";
import type { Warn } from "../diagnostics/problem.ts";
import { decoded } from "./addresses.ts";
import { hidesOnPage, slugOf } from "./headings.ts";
import type { Notation } from "../model/ir.ts";
import { textOf } from "./tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { boxName } from "./own-words.ts";

type Quotation = Extract<TreeNode, { type: "blockquote" }>;
type Paragraph = Extract<TreeNode, { type: "paragraph" }>;
type Inline = Paragraph["children"][number];

/** The groups are the kind and what follows it in the brackets. */
export const theoremMarker =
  /^\[!(definition|theorem|lemma|proposition|corollary|proof)\b([^\]\n]*)\][ \t]*/i;

/** The marker of a quotation that is a theorem; null for all other nodes. */
export function markerOf(node: TreeNode): RegExpExecArray | null {
  const [block] = node.type === "blockquote" ? node.children : [];
  const [first] = block?.type === "paragraph" ? block.children : [];
  return first?.type === "text" ? theoremMarker.exec(first.value) : null;
}

/**
 * Turns the quotations with a marker into boxes, numbers each kind by itself, and names them in links without text. An anchor never
 * contains the number, which changes with the text. `anchors` are the other ones of the page.
 */
export function readTheorems(
  tree: Tree,
  anchors: readonly string[],
  report: Warn,
  translation?: Translation,
): Notation["theorems"] {
  const taken = new Set([...anchors, "references"]);
  const counts = new Map<string, number>();
  const names = new Map<string, string>();
  const hidden = new Set<TreeNode | undefined>(); // their numbers would leave gaps in the page
  visit(tree, (node, _, parent) => {
    if (hidden.has(parent) || ("attributes" in node && node.attributes.some(hidesOnPage))) hidden.add(node);
    if ("name" in node && /^(?:Quiz|Predict)$/.test(node.name ?? "")) {
      const hint = "Move it before the question, and refer to it with `[](#anchor)`.";
      visit(
        node,
        (inner) => void (markerOf(inner) && report(inner, "a question cannot contain this box", hint)),
      );
      return SKIP;
    }
    const marker = markerOf(node);
    if (marker === null) return;
    const kind = marker[1]!.toLowerCase();
    const isNumbered = kind !== "proof" && !hidden.has(node);
    if (isNumbered) counts.set(kind, (counts.get(kind) ?? 0) + 1);
    const name = kind[0]!.toUpperCase() + kind.slice(1) + (isNumbered ? ` ${counts.get(kind)}` : "");
    const title = takeTitle(node as Quotation, marker[0].length);
    const written = marker[2]!.trim();
    const id =
      isNumbered || written !== "" ? anchorOf(node, { kind, written, title }, taken, report) : undefined;
    if (id !== undefined) {
      taken.add(id);
      names.set(id, name);
    }
    makeBox(node as Quotation, { kind, name: boxName(name, translation), title, id }, report);
    return;
  });
  const theorems = Object.fromEntries(names);
  nameReferences(tree, theorems, translation);
  return theorems;
}

/** Removes the first line of a quotation, and returns its content after the marker. */
function takeTitle(box: Quotation, markerLength: number): Inline[] {
  const paragraph = box.children[0] as Paragraph;
  const inlines = paragraph.children;
  const first = inlines[0] as Extract<Inline, { type: "text" }>;
  first.value = first.value.slice(markerLength);
  const end = inlines.findIndex(
    (one) => one.type === "break" || (one.type === "text" && one.value.includes("\n")),
  );
  const title = inlines.splice(0, end < 0 ? inlines.length : end);
  const [last] = inlines;
  if (last?.type === "text") {
    const cut = last.value.indexOf("\n");
    title.push({ ...last, value: last.value.slice(0, cut) });
    last.value = last.value.slice(cut + 1);
    if (last.position) last.position = { ...last.position, start: lineBelow(last.position.start) };
  } else inlines.shift();
  if (inlines.every(isEmpty)) box.children.shift();
  return title.filter((one) => !isEmpty(one));
}

const lineBelow = <Point extends { line: number }>(point: Point) => ({
  ...point,
  line: point.line + 1,
  column: 3,
});
const isEmpty = (node: Inline) => node.type === "text" && node.value === "";

function anchorOf(
  box: TreeNode,
  { kind, written, title }: { kind: string; written: string; title: Inline[] },
  taken: ReadonlySet<string>,
  report: Warn,
): string | undefined {
  const example = `\`[!${kind.toUpperCase()} #my-name]\``;
  if (written !== "" && !/^#\p{L}[\p{L}\p{N}_:.-]*$/u.test(written))
    return void report(
      box,
      `\`${written}\` is not an anchor`,
      `Write ${example}, with a letter first and without spaces. A title follows the brackets.`,
    );
  const words = textOf({ type: "paragraph", children: title }).trim();
  if (written === "" && words === "") return undefined;
  const id = written.slice(1) || `${kind}-${slugOf(words)}`;
  if (!taken.has(id)) return id;
  return void report(box, `the anchor \`${id}\` is already taken`, `Choose another one: ${example}.`);
}

function makeBox(
  box: Quotation,
  { kind, name, title, id }: { kind: string; name: Inline; title: Inline[]; id: string | undefined },
  report: Warn,
): void {
  if (box.children.length === 0)
    report(
      box,
      `this ${kind} has no text`,
      "Write it on the next lines, each after `>`. The first line is the title.",
    );
  const text = (value: string): Inline => ({ type: "text", value });
  const named = kind === "proof" ? [text(" "), ...title] : [text(" ("), ...title, text(")")];
  box.children.unshift({
    type: "paragraph",
    children: [{ type: "strong", children: [name] }, ...(title.length > 0 ? named : [])],
    data: { hProperties: { className: ["lc-box-title"] } },
  });
  const className = ["lc-box", "statement", `statement-${kind}`];
  box.data = { hName: "div", hProperties: { className, ...(id !== undefined && { id }) } };
}

/** `[](#anchor)` gets the name of its theorem as its text. */
export function nameReferences(
  tree: Tree,
  theorems: Notation["theorems"] = {},
  translation?: Translation,
): void {
  visit(tree, "link", (link) => {
    const id = decoded(link.url.slice(1));
    if (link.url.startsWith("#") && link.children.length === 0 && Object.hasOwn(theorems, id))
      link.children.push(boxName(theorems[id]!, translation));
  });
}
