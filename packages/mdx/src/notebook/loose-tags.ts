/** Replaces the HTML and the MDX in a foreign text with Markdown. */
import { isBlock, isHtmlElement, isVoid } from "../text/element-names.ts";
import { edited, rangeOf, tags, type Edit, type Prose } from "./edits.ts";
import { fenced } from "./fences.ts";
import { isSafeAddress, notebookElements } from "./parse-text.ts";

export type Report = (sentence: string) => void;

type Tag = {
  readonly name: string;
  readonly start: number;
  readonly end: number;
  readonly source: string;
  readonly kind: "opening" | "closing" | "whole";
  /** Whether nothing else is on its lines. */
  readonly isAlone: boolean;
  closing?: Tag;
  isPaired?: true;
};

/** The tags outside code and formulas. Each opening tag knows its closing one, if the text has it. */
export function tagsIn(text: string, { visible }: Prose): Tag[] {
  const open = new Map<string, Tag[]>();
  return [...visible.matchAll(tags)].map(({ 0: whole, 1: slash, 2: written, index: start }) => {
    const name =
      /^[A-Z\d]+$/.test(written!) && isHtmlElement(written!.toLowerCase())
        ? written!.toLowerCase()
        : written!;
    const end = start + whole.length;
    const kind = slash ? "closing" : whole.endsWith("/>") || voids(name) ? "whole" : "opening";
    const before = text.slice(text.lastIndexOf("\n", start) + 1, start);
    const isAlone = before.trim() === "" && /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 80));
    const tag: Tag = { name, start, end, source: text.slice(start, end), kind, isAlone };
    if (!open.has(name)) open.set(name, []);
    if (kind === "opening") open.get(name)!.push(tag);
    const opening = kind === "closing" ? open.get(name)!.pop() : undefined;
    if (opening !== undefined) {
      opening.closing = tag;
      tag.isPaired = true;
    }
    return tag;
  });
}

const voids = (name: string) => isHtmlElement(name) && isVoid(name);

export function attributeOf(tag: string, name: string): string {
  const found = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s"'{>]+))`).exec(tag);
  return (found?.[1] ?? found?.[2] ?? found?.[3] ?? "").replace(/\s+/g, " ").trim();
}

/** A text without comments, imports and foreign elements. Braces and stray angle brackets remain for `repairText`. */
export function withoutForeignParts(text: string, prose: Prose, report: Report): string {
  const found = tagsIn(text, prose);
  const edits: Edit[] = [];
  for (const { 0: comment, index } of prose.visible.matchAll(/<!--[^]*?-->|\{\/\*[^]*?\*\/\}/g)) {
    edits.push({ start: index, end: index + comment.length, text: "" });
    report("Comments in the text were left out.");
  }
  const hasElements = found.some(({ name }) => /^[A-Z]/.test(name)) || found.some(({ isAlone }) => isAlone);
  for (const node of prose.tree.children) {
    if (node.type !== "paragraph") continue;
    const { start, end } = rangeOf(node);
    const from = text.lastIndexOf("\n", start) + 1;
    const source = text.slice(from, end);
    if (moduleLine.test(source)) {
      edits.push({ start, end, text: "" });
      report("Imports and exports in the text were left out.");
    } else if (!hasElements && /^(?: {4}|\t)/.test(source))
      edits.push({ start: from, end, text: fenced("", source.replace(/^(?: {4}|\t)/gm, "")) });
  }
  let skipped = 0;
  for (const tag of found) {
    if (tag.start < skipped || tag.isPaired) continue;
    const own = editsOf(tag, text, report);
    skipped = own[0]?.end ?? skipped;
    edits.push(...own);
  }
  return edited(text, edits);
}

const moduleLine =
  /^(?:import\s+(?:["']|[^"']*\sfrom\s*["'])|export\s+(?:const|let|function|default|class)\s|export\s*[{*])/;

/** Elements whose content is not text. */
const opaque = "svg script style iframe video audio object canvas math template select textarea".split(" ");

/** The Markdown before and after the content of an element. */
const around = new Map<string, readonly [string, string]>([
  ...["b", "strong"].map((name) => [name, ["**", "**"]] as const),
  ...["i", "em"].map((name) => [name, ["*", "*"]] as const),
  ...["s", "del"].map((name) => [name, ["~~", "~~"]] as const),
  ...["code", "kbd", "tt", "samp"].map((name) => [name, ["`", "`"]] as const),
  ...[1, 2, 3, 4, 5, 6].map((depth) => [`h${depth}`, [`\n\n${"#".repeat(depth)} `, "\n\n"]] as const),
  ...["p", "ul", "ol"].map((name) => [name, ["\n\n", "\n\n"]] as const),
  ["li", ["\n- ", ""]],
]);

function editsOf(tag: Tag, text: string, report: Report): Edit[] {
  const { name, start, closing, kind } = tag;
  const replace = (before: string, after = ""): Edit[] => [
    { start, end: tag.end, text: before },
    ...(closing ? [{ start: closing.start, end: closing.end, text: after }] : []),
  ];
  const whole = (replacement: string): Edit[] => [{ start, end: (closing ?? tag).end, text: replacement }];
  const value = (attribute: string) => attributeOf(tag.source, attribute);
  const isComplete = closing !== undefined || kind === "whole";

  if (notebookElements.includes(name) && closing) return [];
  if (!isComplete && !tag.isAlone) return []; // probably text, as in `Map<string>`
  if (opaque.includes(name)) {
    report(
      name === "svg" ? "Drawings were left out." : `The element \`${name}\` was left out, with its content.`,
    );
    const label = value("aria-label");
    return whole(
      name !== "svg" ? "" : label ? `Drawing, in words: ${label}` : "A drawing was left out here.",
    );
  }
  if (name === "br")
    return whole(
      text[text.lastIndexOf("\n", start) + 1] === "|" ? " " : text[tag.end] === "\n" ? "  " : "  \n",
    );
  if (name === "hr") return whole("\n\n---\n\n");
  if (name === "pre" && closing)
    return whole(
      `\n\n${fenced(
        "",
        text
          .slice(tag.end, closing.start)
          .replace(/<\/?code[^<>]*>/g, "")
          .replace(/^\n|\n$/g, ""),
      )}\n\n`,
    );
  const address = value(name === "img" ? "src" : "href").replace(
    /[ ()]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16)}`,
  );
  if (address !== "" && isSafeAddress(address)) {
    if (name === "img") return whole(`![${value("alt").replace(/[[\]]/g, "\\$&")}](${address})`);
    if (name === "a" && closing) return replace("[", `](${address})`);
  }
  const marks = closing && around.get(name);
  if (marks) return replace(...marks);
  if (name === "Cite" || (name === "Term" && kind === "whole")) {
    report("Citations and terms of the glossary became plain text.");
    return whole(name === "Cite" ? `(${value("id")})` : value("id").replaceAll("-", " "));
  }
  if (kind === "whole" && /^[A-Z]/.test(name)) {
    report(`The element \`${name}\` was left out.`);
    return whole(`(A notebook cannot show \`${name}\`.)`);
  }
  if (name === "Exercise")
    report("Exercises keep their task. Their code and tests are in other files, and were left out.");
  else if (name === "Quiz" || name === "Predict")
    report("Quizzes and predictions became lists that show the answers.");
  else report(`The tags of \`${name}\` were left out. The content was kept.`);
  const heading = /^[A-Z]/.test(name)
    ? value("ask") || value("title") || value("caption") || value("wrong")
    : "";
  const gap = isBlock(name) || name === "tr" || name === "summary" ? "\n\n" : /^t[dh]$/.test(name) ? " " : "";
  return replace(heading ? `**${name}:** ${heading}\n\n` : gap, gap);
}
