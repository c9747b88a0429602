/** Compares the words of a note with those of its page. This also finds losses in dialects that no rule knows. */
import type { LessonIR } from "@lightcone/mdx";
import { isObject } from "@lightcone/base";

/** The markup of all tools, whose words a reader never sees. */
const markup = new RegExp(
  [
    String.raw`;base64,[\w+/=%]+`,
    String.raw`<!--[^]*?(?:-->|(?![^]))`,
    String.raw`<\/?[a-zA-Z][\w:.-]*(?:\s(?:"[^"]*"|=>|[^"<>]){0,4000})?\/?>`,
    String.raw`\{%[^]{0,2000}?%\}|\{\{[^{}]{0,1000}\}\}|\{[\w:-]+\}\x60[^\x60]*\x60|\{[^{}]{0,500}\}`,
    String.raw`!\[[^\]]*(?=\])|\]\((?:[^()\n]|\([^()\n]*\))*\)|\]\[[^\]\n]*(?=\])|\[\[[^\]\n]*\](?=\])|\[[!^@][^\]\n]*\]`,
    String.raw`^[\s>]*\[[^\]\n]+\]: *\S*[./#]\S*.*`,
    String.raw`^[\s>*-]*(?:\x60{3,}|~{3,}|:{3,}|\/{3,}|-+8<-|\+\+\+).*`,
    String.raw`^[\s>]*(?:(?:!!!|\?\?\?)[-+]? *[\w -]*|:[\w-]+:.*|(?:#|\/\/) ?\|.*|\([^()\n]+\)=|(?:title|collapse|icon|color):.*)`,
    String.raw`^ *---\n(?: *(?:[\w-]+:|- | ).*\n)+ *---$`,
    String.raw`\\[a-zA-Z]+|&\w+;|:[\w+-]+:|[@^][\w:-]+|\w+:\/\/\S+|\[(?:toc|x)\]|\x60#!\w+`,
  ].join("|"),
  "gmi",
);

const wordsOf = (text: string): string[] =>
  text
    .normalize()
    .toLowerCase()
    .match(/\p{L}{2,}/gu) ?? [];

/** All that a page shows: text, code, formulas and the descriptions of pictures. */
export function shownText({ title, tree }: LessonIR): string {
  const textOf = (node: unknown): string => {
    if (!isObject(node)) return "";
    const { type, value, alt, children } = node as Record<string, unknown>;
    const own = [value, alt].filter((text) => typeof text === "string").join(" ");
    const inner = Array.isArray(children) ? children.map(textOf).join(" ") : "";
    return type === "html" ? "" : `${own} ${inner}`;
  };
  return `${title}\n${textOf(tree)}`;
}

/** The lines of `source` that have lost words, each with these words. `accounted` is the page, and all that was left out on purpose. */
export function lostWords(source: string, accounted: string): { line: string; words: string[] }[] {
  const present = wordsOf(accounted);
  const pairs = new Set(present.map((word, at) => `${word} ${present[at + 1]}`));
  const lines = source
    .replace(markup, (found) => found.replace(/[^\n]+/g, " "))
    .split("\n")
    .map(wordsOf);
  const missing = new Map<string, number>();
  const count = (word: string, change: number) => missing.set(word, (missing.get(word) ?? 0) + change);
  for (const word of lines.flat()) count(word, 1);
  for (const word of present) count(word, -1);

  const written = source.split("\n");
  return lines.flatMap((words, index) => {
    // A word may be missing in one place and present in another. Its neighbors show in which.
    const hasNeighbor = (at: number) =>
      pairs.has(`${words[at - 1]} ${words[at]}`) || pairs.has(`${words[at]} ${words[at + 1]}`);
    const lost = words.filter((word, at) => missing.get(word)! > 0 && !hasNeighbor(at));
    for (const word of lost) count(word, -1);
    return lost.length === 0 ? [] : [{ line: written[index]!, words: lost }];
  });
}

/** Whether a text has a word that an earlier one lacks. */
export function hasNewWords(text: string, earlier: string): boolean {
  const known = new Set(wordsOf(earlier));
  return wordsOf(text.replace(/^title:/m, "").replace(markup, " ")).some((word) => !known.has(word));
}
