import { visit } from "unist-util-visit";
import type { Tree } from "../model/tree.ts";

const wordsPerMinute = 230;
const secondsPerCodeLine = 5;

/** The letters of about one word in scripts without spaces. */
const unspacedWord =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]{1,2}|[\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]{1,5}/gu;

/**
 * The minutes that it takes to read a lesson, rounded up: 230 words of prose per minute, and 5 seconds for each line of code
 * that is not blank, in cells and in other code blocks. Folded cells do not count, because readers can skip them.
 */
export function readingMinutes(tree: Tree): number {
  let words = 0;
  let codeLines = 0;
  visit(tree, (node) => {
    if (node.type === "text" || node.type === "inlineCode")
      words += count(node.value.replace(unspacedWord, " $& ").split(/\s+/));
    if (node.type === "code" && !/(?:^|\s)code="?folded\b/.test(node.meta ?? ""))
      codeLines += count(node.value.split("\n"));
  });
  return Math.max(1, Math.ceil(words / wordsPerMinute + (codeLines * secondsPerCodeLine) / 60));
}

const count = (pieces: readonly string[]) => pieces.filter((piece) => piece.trim() !== "").length;
