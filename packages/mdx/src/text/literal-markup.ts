/** The title, the summary and the objectives of a lesson are plain text, also in tabs, menus and the search. */
import { labelParts } from "@lightcone/base";
import { asWarning } from "../diagnostics/problem.ts";
import { formulaAsText } from "./formulas.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";

/** Each pattern spares ordinary text, such as `2*n*3`, `snake_case` and `Set<T>`. */
const markup = [
  /(?<![\p{L}\d*_~])(\*{1,3}|_|~~)(?=[\p{L}\d])[^*_~]*[^\s*_~]\1(?![\p{L}\d*_])/u,
  /(?<!\w)\[[^[\]]+\]\([^\s()]+\)|\[@[^[\]]+\]/,
  /<(\w+)[^<>]*>[^<>]*<\/\1>|<\w[^<>]*\/>|<br>/,
  /&(?:[a-zA-Z][a-z]{1,7}|#\d+);/,
];

/** The warnings about formulas and other markup in the front matter of this text. */
export function literalMarkupWarnings(
  { file, title, summary, objectives }: LessonIR,
  text: string,
): LessonProblem[] {
  const lines = text.split("\n");
  return Object.entries({ title: [title], summary: [summary], objectives }).flatMap(([key, values]) => {
    const first = lines.findIndex((line) => line.startsWith(`${key}:`));
    if (first < 0) return []; // the title of a note may be its heading, which can have markup
    const end = lines.findIndex((line, index) => index > first && /^(?:\w|---)/.test(line));
    return values.flatMap((value) => {
      const found = findMarkup(value);
      if (found === null) return [];
      const index =
        first +
        Math.max(
          0,
          lines.slice(first, end).findIndex((line) => line.includes(found.written)),
        );
      return asWarning({
        file,
        line: index + 1,
        column: Math.max(0, lines[index]!.indexOf(found.written)) + 1,
        message: `\`${key}\` is plain text, so readers see ${found.written === "`" ? "its backticks" : `\`${found.written}\` as it is written`}`,
        hint: found.hint,
      });
    });
  });
}

function findMarkup(value: string): { written: string; hint: string } | null {
  const parts = labelParts(value);
  const index = parts.findIndex(({ kind }) => kind !== "text");
  const part = parts[index];
  if (part?.kind === "code") return { written: "`", hint: "Remove them." };
  if (part !== undefined) {
    const plain = formulaAsText(part.value);
    const written = value.slice(part.offset, parts[index + 1]?.offset);
    return { written, hint: `Write words, or characters such as \`${plain.includes("\\") ? "Δ" : plain}\`.` };
  }
  const [written] = markup.flatMap((pattern) => pattern.exec(value)?.[0] ?? []);
  return written === undefined
    ? null
    : { written, hint: "Write only the characters that readers should see." };
}
