/** Moves a typed `}` left to the line that it closes. */
import { tokenize } from "@lightcone/cells/patterns";

/**
 * The number of spaces before the cursor that an input should replace. An editor makes both changes at once,
 * so the brace and its move are one step to undo.
 */
export function spacesReplacedBy(
  { inputType, data }: Pick<InputEvent, "inputType" | "data">,
  text: string,
  cursor: number,
): number {
  if (inputType !== "insertText" || data !== "}") return 0;
  const before = text.slice(0, cursor);
  const line = lastLineOf(before);
  const opening = line.trim() === "" ? openBraceIn(before) : undefined;
  if (opening === undefined) return 0;
  return Math.max(0, line.length - lastLineOf(text.slice(0, opening)).search(/\S|$/));
}

const lastLineOf = (text: string): string => text.slice(text.lastIndexOf("\n") + 1);

/** The index of the `{` that a `}` after this text would close. Braces in strings, comments and regular expressions do not count. */
function openBraceIn(before: string): number | undefined {
  const code = tokenize(`${before}}`)
    .map(({ kind, text }) => (kind === "plain" ? text : " ".repeat(text.length)))
    .join("");
  if (!code.endsWith("}")) return undefined;
  const open: number[] = [];
  for (const { 0: brace, index } of code.slice(0, -1).matchAll(/[{}]/g)) {
    if (brace === "{") open.push(index);
    else open.pop();
  }
  return open.at(-1);
}
