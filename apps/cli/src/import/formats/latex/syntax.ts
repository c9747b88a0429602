/** Reads the commands of LaTeX with their arguments. */
import { endOfGroup } from "../../privacy/hidden-latex.ts";

/**
 * Reads arguments from an offset. `shape` has a letter for each: `o` is optional and in brackets, `g` is optional and in braces, and
 * `m` is a group or a single token.
 */
export function readArguments(text: string, start: number, shape: string) {
  let end = start;
  const values = [...shape].map((kind) => {
    const at = end + /^[ \t]*\n?[ \t]*/.exec(text.slice(end, end + 200))![0].length;
    if (kind !== "o" && text[at] === "{") {
      const after = endOfGroup(text, at, -1);
      if (after < 0) return undefined; // or it would swallow the rest of the document
      end = after;
      return text.slice(at + 1, end - 1);
    }
    const pattern =
      kind === "o" ? /\[((?:\{[^{}]*\}|[^\]{]|\{(?![^{}]*\}))*)\]/y : /(\\[a-zA-Z@]+|\\.|[^}\n])/y;
    pattern.lastIndex = at;
    const found = kind === "g" ? null : pattern.exec(text);
    if (found) end = pattern.lastIndex;
    return found?.[1];
  });
  return { values, end };
}

export type Values = readonly (string | undefined)[];

/** `names` is a regular expression for the text after the backslash. Commands in the arguments of a match are not listed. */
export function commandsIn(text: string, names: string, shape: string) {
  const found: { name: string; values: Values; start: number; end: number }[] = [];
  const command = new RegExp(String.raw`\\\\|\\(${names})(?:(?<![a-zA-Z])|(?![a-zA-Z]))\*?`, "g");
  for (const { index: start, 0: head, 1: name } of text.matchAll(command))
    if (name !== undefined && start >= (found.at(-1)?.end ?? 0))
      found.push({ name, start, ...readArguments(text, start + head.length, shape) });
  return found;
}

export type Rewrite = readonly [
  names: string,
  shape: string,
  replace: (values: Values, source: string) => string,
];

export function rewrite(text: string, [names, shape, replace]: Rewrite): string {
  let result = "";
  let from = 0;
  for (const { values, start, end } of commandsIn(text, names, shape)) {
    result += text.slice(from, start) + replace(values, text.slice(start, end));
    from = end;
  }
  return result + text.slice(from);
}

/** Finds environments with their names and contents. One without an end takes the rest of the text. */
export const environments = (names: string): RegExp =>
  new RegExp(String.raw`\\begin\s*\{(${names})\}([^]*?)(?:\\end\s*\{\1\}|$)`, "g");
