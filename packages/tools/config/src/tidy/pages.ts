/** Finds the pages of the manual, and separates their prose from their code. */
import type { File } from "../workspace.ts";

/** Every Markdown page, except fixtures and the hints of exercises and repairs. */
export const pagesOf = (files: readonly File[]): readonly File[] =>
  files.filter(({ path }) => path.endsWith(".md") && !/\/(fixtures|exercises|repairs)\//.test(path));

/** A block with a longer fence may contain other blocks. */
const fence = /^ *(`{3,})[^\n]*\n([^]*?)^ *\1/gm;
const span = /(`+)([^]+?)\1/g;

export const withoutBlocks = (text: string): string => text.replace(fence, "");

/** A page without its code blocks and code spans. */
export const proseOf = (text: string): string => withoutBlocks(text).replace(span, "");

/** The code spans of a page, with their line breaks as spaces. */
export const spansOf = (text: string): readonly string[] =>
  [...withoutBlocks(text).matchAll(span)].map(([, , code = ""]) => code.replaceAll(/\s+/g, " "));

/** The code of a page: each line of a block, and each span. */
export function codeOf(text: string): readonly string[] {
  const lines = [...text.matchAll(fence)].flatMap(([, , code = ""]) => code.split("\n"));
  return [...lines, ...spansOf(text)].map((line) => line.trim());
}
