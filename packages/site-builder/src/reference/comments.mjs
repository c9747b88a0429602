// @ts-check
/** Reads the comments of declarations. */
import { ts } from "../cell-modules/compiler.mjs";

/** @typedef {{ text: string, examples: string[] }} Comment */

/**
 * The doc comment before a declaration, or else the `//` comment at the end of its line.
 * @param {import("typescript").Node} declaration
 * @returns {Comment}
 */
export function commentOf(declaration) {
  const node = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration;
  const { text } = node.getSourceFile();
  const last = ts.getLeadingCommentRanges(text, node.pos)?.at(-1);
  const isAttached = last !== undefined && !/\n\s*\n/.test(text.slice(last.end, node.getStart()));
  if (isAttached && text.startsWith("/**", last.pos)) return parseComment(text.slice(last.pos, last.end));
  const note = /^[,;]? *\/\/ *(.*)/.exec(text.slice(node.end, node.end + 200))?.[1] ?? "";
  return { text: note, examples: [] };
}

/**
 * The comment at the top of a file, unless it belongs to the first declaration.
 * @param {import("typescript").SourceFile} file
 */
export function headerOf({ text }) {
  const header = /^\/\*\*(?:(?!\*\/)[^])*\*\/(?=\n(?:\n|import |export (?:type )?[{*]))/.exec(text)?.[0];
  return header === undefined ? "" : parseComment(header).text;
}

/**
 * Each `@example` begins an example, which ends at the next one or with the comment.
 * @param {string} comment With its stars.
 * @returns {Comment}
 */
export function parseComment(comment) {
  const plain = comment.slice("/**".length, -"*/".length).replace(/^ *\*(?: |$)/gm, "");
  const [text = "", ...examples] = plain.split(/^ *@example\b/m).map((part) => part.trim());
  return { text, examples };
}
