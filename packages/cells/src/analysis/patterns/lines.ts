import { tokenize, type Token } from "./tokens.ts";

/** The tokens of each line. A comment or a text may continue over several lines. */
export function tokenizeLines(source: string): Token[][] {
  const lines: Token[][] = [[]];
  for (const { kind, text } of tokenize(source))
    text.split("\n").forEach((part, place) => {
      if (place > 0) lines.push([]);
      if (part !== "") lines.at(-1)!.push({ kind, text: part });
    });
  return lines;
}
