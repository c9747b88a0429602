/** Distinguishes the mistakes of a broken text from the problems that only follow from them. */
import { visit } from "unist-util-visit";
import { toKebabCase } from "../syntax/names.ts";
import { withoutExposedCode } from "../text/markdown-marks.ts";
import { startOf } from "../diagnostics/problem.ts";
import { allElements } from "../text/element-names.ts";
import type { LessonIR, LessonProblem, Position } from "../model/ir.ts";
import type { Tree } from "../model/tree.ts";
import { lineIndex, type Slip } from "./slip.ts";

/** `text` is as the author wrote it. */
export type BrokenText = { readonly text: string; readonly file: string; readonly slips: readonly Slip[] };

export const findWords = (code: string): string[] => code.match(/[\p{L}_$][\p{L}\d_$]*/gu) ?? [];

/** The problems of the slips, and those of the `others` that are outside of all slips. */
export function withSlips(
  { text, file, slips }: BrokenText,
  others: readonly LessonProblem[],
): LessonProblem[] {
  if (slips.length === 0) return [...others];
  const { toOffset, toPosition } = lineIndex(text);
  const damaged = new Uint8Array(text.length);
  for (const { start, end } of slips) damaged.fill(1, start, end);
  const kept = others.filter((problem) => problem.file !== file || damaged[toOffset(problem)] !== 1);
  const inSyntax = slips
    .flatMap(({ reports }) => reports)
    .map(({ offset, message, hint }) => ({ file, ...toPosition(offset), message, hint }));
  const own = kept.filter((problem) => problem.file === file);
  return [...withoutExposedCode(inSyntax, own, text), ...kept];
}

/** Whether a slip is in the definition or the tag of one of the author's own components, which would then fail if it were tried. */
export const damagesComponents = ({ text, slips }: BrokenText): boolean =>
  slips.some(({ start, loses }) => {
    const name = /^<\/?([A-Z]\w*)/.exec(text.slice(start))?.[1];
    return loses === "module" || (name !== undefined && !allElements.includes(name));
  });

/** The ids and names that the text tries to define, but that are missing in the lesson. */
export function findLostNames(
  { text, slips }: BrokenText,
  { cells, inputs }: Pick<LessonIR, "cells" | "inputs">,
) {
  const lost = (kind: Slip["loses"]) =>
    slips.filter(({ loses }) => loses === kind).map(({ start, end }) => text.slice(start, end));
  const fences = text.match(/^[ >]*[`~'´]{2,}.*\b(?:cell|id)\b.*/gm) ?? [];
  const tags = text.match(/\b(?:name|Exercise id)\s*=.*|<(?!Cite|Term|Claim)[A-Z][^<>]*/g) ?? [];
  const names = [...fences, ...tags, ...lost("attributes")]
    .flatMap((source) => [...source.matchAll(/(?:\b(?:id|name)[\s=:]*\W?|\{#)([\w-]+)/g)])
    .flatMap(([, name]) => [name!, toKebabCase(name!)]);
  const known = new Set([...cells.map(({ id }) => id), ...inputs.map(({ name }) => name)]);
  const ids = new Set(names.filter((name) => !known.has(name)));
  const hasNamelessCell = fences.some((fence) => !/\bid\s*=/.test(fence));
  return {
    ids,
    inModules: new Set(lost("module").flatMap(findWords)),
    mayBeCell: (id: string) => ids.has(id) || (hasNamelessCell && !known.has(id)),
  };
}

/** Leaves out the problems of the links, elements, attributes and braces that refer to a lost name. */
export function withoutLostUses(
  problems: readonly LessonProblem[],
  { tree, file }: { readonly tree: Tree; readonly file: string },
  { ids, inModules, mayBeCell }: ReturnType<typeof findLostNames>,
): LessonProblem[] {
  const key = (place: Position) => `${place.file ?? file}:${place.line}:${place.column}`;
  const uses = new Set<string>();
  const add = (node: Parameters<typeof startOf>[0]) => uses.add(key(startOf(node)));
  const usesLostName = (code: string) => {
    const [, from, name = ""] = /\b(cells|inputs)\W+([\w-]+)/.exec(code) ?? [];
    return (
      (from === "cells" ? mayBeCell(name) : ids.has(name)) ||
      findWords(code).some((word) => inModules.has(word))
    );
  };
  visit(tree, (node) => {
    if (
      "url" in node &&
      node.url.startsWith("#") &&
      ids.has(node.url.slice(1).replace(/^(?:cell|exercise|question|drill)-/, ""))
    )
      add(node);
    if (node.type.startsWith("mdx") && "value" in node && usesLostName(node.value)) add(node);
    if (!("attributes" in node)) return;
    if (usesLostName(node.name ?? "")) add(node);
    for (const attribute of node.attributes) {
      const { value } = attribute;
      const isCell = "name" in attribute && attribute.name === "cell";
      if (typeof value === "string" ? isCell && mayBeCell(value) : usesLostName(value?.value ?? ""))
        add(attribute);
    }
  });
  return problems.filter((problem) => !uses.has(key(problem)));
}
