/** Indents after an opening bracket, and moves a typed closing one left to the line that it closes. */
import { tokenize } from "@lightcone/cells/patterns";

const closers: Readonly<Record<string, string>> = { "{": "}", "(": ")", "[": "]" };

/**
 * The texts that Enter puts before and after the cursor, as in Monaco. After an opening bracket, the new line is one level
 * deeper, and a closing bracket at the cursor gets a line of its own.
 */
export function planLineBreak(before: string, after: string): readonly [string, string] {
  const line = lastLineOf(before);
  const lineBreak = `\n${line.slice(0, line.search(/\S|$/))}`;
  const code = blankOutTexts(before).slice(before.length - line.length);
  const closer = closers[code.charAt(line.trimEnd().length - 1)];
  if (closer === undefined) return [lineBreak, ""];
  return [`${lineBreak}  `, after.trimStart().startsWith(closer) ? lineBreak : ""];
}

/**
 * The number of spaces before the cursor that an input should replace. An editor makes both changes at once,
 * so the bracket and its move are one step to undo.
 */
export function spacesReplacedBy(
  { inputType, data }: Pick<InputEvent, "inputType" | "data">,
  text: string,
  cursor: number,
): number {
  if (inputType !== "insertText" || data === null || !Object.values(closers).includes(data)) return 0;
  const before = text.slice(0, cursor);
  const line = lastLineOf(before);
  const opening = line.trim() === "" ? findOpenBracket(before, data) : undefined;
  if (opening === undefined) return 0;
  return Math.max(0, line.length - lastLineOf(text.slice(0, opening)).search(/\S|$/));
}

const lastLineOf = (text: string): string => text.slice(text.lastIndexOf("\n") + 1);

/** Brackets in strings, comments and regular expressions do not count. */
const blankOutTexts = (source: string): string =>
  tokenize(source)
    .map(({ kind, text }) => (kind === "plain" ? text : " ".repeat(text.length)))
    .join("");

/** The index of the bracket that `closer` would close after this text. */
function findOpenBracket(before: string, closer: string): number | undefined {
  const code = blankOutTexts(before + closer);
  if (!code.endsWith(closer)) return undefined;
  const open: number[] = [];
  for (const { 0: bracket, index } of code.slice(0, -1).matchAll(/[{}()[\]]/g)) {
    if (closers[bracket] === closer) open.push(index);
    else if (bracket === closer) open.pop();
  }
  return open.at(-1);
}
