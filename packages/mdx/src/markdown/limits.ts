/** Notes that would take the parser minutes, or exhaust its stack. */
import type { TreeNode } from "../model/tree.ts";

const mostCharacters = 2_000_000;
const mostLevels = 100;

export const tooDeep = {
  line: 1,
  column: 1,
  message: `this note nests lists, quotations or tags more than ${mostLevels} levels deep`,
  hint: "Look for tags that are never closed.",
};

export function sizeProblem(text: string): typeof tooDeep | null {
  if (text.length > mostCharacters) {
    const message = `this note has more than ${mostCharacters.toLocaleString("en-US")} characters`;
    return { line: 1, column: 1, message, hint: "Split it, and save embedded pictures as files." };
  }
  const deep = text.search(/^(?:> ?|[-+*] ){500}/m);
  return deep < 0 ? null : { ...tooDeep, line: text.slice(0, deep).split("\n").length };
}

export const isTooDeep = (node: TreeNode, level = 0): boolean =>
  level > mostLevels || ("children" in node && node.children.some((child) => isTooDeep(child, level + 1)));
