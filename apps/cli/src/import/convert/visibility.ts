/** Decides which parts the other tools hide or fold. The same attributes work on boxes, spans, headings and code. */
import { hasHidingClass } from "../privacy/hidden-html.ts";
import { mayHide, namesSolution, namesStaffOnly } from "../privacy/words.ts";
import type { BlockRule, Context } from "./context.ts";
import { endOf, heading } from "./lines.ts";
import { attribute, box } from "./markdown.ts";

export const dependsOnSetting =
  "this part depends on a setting, so it was left out. Copy it if everyone may read it.";

export const foldsContent = (kind: string) =>
  /^(?:details|spoiler|solution|answer|dropdown|toggle|collapse)$/.test(kind);

export const classesIn = (attributes: string): string[] => [
  ...(attributes.replace(/"[^"]*"/g, "").match(/(?<=(?:^|[{: ])\.)[\w-]+/g) ?? []),
  ...(attribute(attributes, "class")?.split(" ") ?? []),
];

/** Speaker notes, and parts for other formats or other readers. */
export function isHidden(attributes: string, context: Context, classes = classesIn(attributes)): boolean {
  const { report, page } = context;
  if (classes.some((name) => ["notes", "hidden", "comment", "instructor"].includes(name))) return true;
  if (hasHidingClass(classes) || /display: *none|visibility[=:] *["']?hidden/.test(attributes)) return true;
  if (page.hidesSolutions && [...classes, /#(sol|ans)-/.exec(attributes)?.[1] ?? ""].some(namesSolution))
    return true;
  const forStaff = classes.find(
    (name) => namesStaffOnly(name) && !/^(?:content-hidden|spoiler|hidden-[a-z]{2,5}|internal)$/.test(name),
  );
  if (forStaff !== undefined) doubtPart(attributes || forStaff, context);
  if (/(?:when|unless)-(?:profile|meta)/.test(attributes)) {
    report(attributes, dependsOnSetting);
    return true;
  }
  const isWeb = (format: string) => /html|revealjs/.test(format);
  const applies =
    isWeb(attribute(attributes, "when-format") ?? "html") &&
    !isWeb(attribute(attributes, "unless-format") ?? "");
  return classes.includes(applies ? "content-hidden" : "content-visible");
}

/** In Quarto, the attributes of a heading apply to its whole section or slide. */
export const hiddenSection: BlockRule = (lines, at, context) => {
  const [, level = "", words = ""] = heading.exec(lines[at]!) ?? [];
  const [attributes] = /\{[^{}]*\}$/.exec(words.trimEnd()) ?? [];
  if (context.page.tool !== "quarto" || !attributes || !isHidden(attributes, context)) return null;
  let openBoxes = 0;
  const next = endOf(lines, at + 1, (line) => {
    if (/^ *:::/.test(line)) openBoxes += /[^\s:]/.test(line) ? 1 : -1;
    return openBoxes > 0 || (heading.exec(line)?.[1]?.length ?? Infinity) > level.length;
  });
  return { output: [], next };
};

/** From `{solution-start}` to `{solution-end}`, if the settings hide solutions. */
export const hiddenSolution: BlockRule = (lines, at, { page, placeholders }) => {
  const isMarker = (name: string, line: string) =>
    placeholders.infoOf(line.trim()).startsWith(`{solution-${name}}`);
  if (!page.hidesSolutions || !isMarker("start", lines[at]!)) return null;
  return { output: [], next: endOf(lines, at, (line) => !isMarker("end", line)) + 1 };
};

/** A text cell of MyST, from `+++ {"tags": ["remove-cell"]}` to the next cell. */
export const taggedCell: BlockRule = (lines, at, { blocks, placeholders }) => {
  const [, action] = /^\+\+\+ *\{.*"(remove|hide)[-_](?:cell|input)"/.exec(lines[at]!) ?? [];
  if (action === undefined) return null;
  const next = endOf(
    lines,
    at + 1,
    (line) => !line.startsWith("+++") && !placeholders.infoOf(line).startsWith("{code-cell}"),
  );
  const body = lines.slice(at + 1, next);
  return { output: action === "hide" ? box({ kind: "details", fold: "closed" }, blocks(body)) : [], next };
};

/** For a part that may be hidden, in a way that the import does not understand. */
export const doubtPart = (source: string, { doubt }: Context): void =>
  doubt(source, `${source.replace(/\s+/g, " ").trim().slice(0, 60)} may hide a part of it`);

/** For an unknown directive, tag or component. */
export function doubtIfHiding(name: string, source: string, context: Context): void {
  if (mayHide(name)) doubtPart(source, context);
}
