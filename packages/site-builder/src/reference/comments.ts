/** Reads the comments of declarations. */
import type { Node, SourceFile } from "typescript";
import { ts } from "../cell-modules/compiler.ts";

export type Comment = { text: string; examples: string[] };

/** The doc comment before a declaration, or else the `//` comment at the end of its line. */
export function commentOf(declaration: Node): Comment {
  const node = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration;
  const { text } = node.getSourceFile();
  const last = ts.getLeadingCommentRanges(text, node.pos)?.at(-1);
  const isAttached = last !== undefined && !/\n\s*\n/.test(text.slice(last.end, node.getStart()));
  if (isAttached && text.startsWith("/**", last.pos)) return parseComment(text.slice(last.pos, last.end));
  const note = /^[,;]? *\/\/ *(.*)/.exec(text.slice(node.end, node.end + 200))?.[1] ?? "";
  return { text: note, examples: [] };
}

/** The comment at the top of a file, unless it belongs to the first declaration. */
export function headerOf({ text }: SourceFile) {
  const header = /^\/\*\*(?:(?!\*\/)[^])*\*\/(?=\n(?:\n|import |export (?:type )?[{*]))/.exec(text)?.[0];
  return header === undefined ? "" : parseComment(header).text;
}

/**
 * Each `@example` begins an example, which ends at the next one or with the comment.
 * @param comment With its stars.
 */
export function parseComment(comment: string): Comment {
  const plain = comment.slice("/**".length, -"*/".length).replace(/^ *\*(?: |$)/gm, "");
  const [text = "", ...examples] = plain.split(/^ *@example\b/m).map((part) => part.trim());
  return { text, examples };
}
