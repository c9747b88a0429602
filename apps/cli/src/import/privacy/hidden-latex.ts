/** Finds the text that LaTeX skips. Pandoc passes it on from Markdown, so notes for a PDF contain it too. */
import type { Cut } from "./mask.ts";
import { mayHide } from "./words.ts";

/** `\iff` is a symbol, and `\ifthenelse` has no `\fi`. */
const conditional =
  /(?=\\)(?<!\\newif\s*|\\let\s*(?:\\\w+[\s=]*)?)\\(?:if(?!f\b|thenelse|toggle|bool|def[a-z]|str)[a-zA-Z@]*|else|fi)(?![a-zA-Z])/g;

/** The offset after the group that begins with the brace at `start`. */
export function endOfGroup(text: string, start: number, ifUnclosed = text.length): number {
  let depth = 0;
  for (let at = start; at < text.length; at++) {
    if (text[at] === "\\") at++;
    else if (text[at] === "{") depth++;
    else if (text[at] === "}" && --depth === 0) return at + 1;
  }
  return ifUnclosed;
}

/** The parts to remove, and the reasons to think that more is hidden. */
export function hiddenInLatex(text: string): { cuts: Cut[]; doubts: string[] } {
  const kind = "a LaTeX comment";
  const environments = [
    ...text.matchAll(
      /\\begin\{comment\}[^]*?(?:\\end\{comment\}|$)|\\begin\{frame\}\s*<(?:\w+:)?0[^<>]*>[^]*?(?:\\end\{frame\}|$)/g,
    ),
  ].map(({ index, 0: whole }) => ({
    start: index,
    end: index + whole.length,
    kind,
  }));
  const notes = [...text.matchAll(/\\p?note(?:<[^<>]*>|\[\w*\])*(?=\{)/g)].map(({ index, 0: command }) => ({
    start: index,
    end: endOfGroup(text, index + command.length),
    kind: "speaker notes",
  }));
  const conditions =
    text.match(/\\if(?!f\b|false\b|true\b)[a-zA-Z@]*|\\(?:exclude|include)(?:comment|version)\b/g) ?? [];
  const names = [
    ...text.matchAll(/\\(?:begin\{([\w*]+)\}|documentclass(?:\[[^\]]*\])?\{(exam\w*)\}|([a-zA-Z]+)\{)/g),
  ];
  const suspects = names.filter(([, environment, exam, command]) => {
    const name = environment ?? command ?? "";
    return exam !== undefined || (!/^(?:comment|only|if.*)$/.test(name) && mayHide(name));
  });
  const commands = [...conditions, ...suspects.map(([source]) => source.replace(/\{$/, ""))];
  return {
    cuts: [...falseBranches(text, kind), ...environments, ...notes],
    doubts: commands.slice(0, 1).map((command) => `${command} may hide a part of it`),
  };
}

/** From each `\iffalse` to its `\else` or `\fi`, and from the `\else` of each `\iftrue` to its `\fi`. */
function falseBranches(text: string, kind: string): Cut[] {
  const cuts: Cut[] = [];
  const open: { readonly command: string; hiddenFrom: number | null }[] = [];
  for (const { index, 0: command } of text.matchAll(conditional)) {
    const end = index + command.length;
    const inner = open.at(-1);
    if (command.startsWith("\\if")) {
      open.push({ command, hiddenFrom: command === "\\iffalse" ? index : null });
      if (command === "\\iftrue") cuts.push({ start: index, end, kind: "" });
    } else if (inner !== undefined) {
      const isKnown = inner.command === "\\iffalse" || inner.command === "\\iftrue";
      if (inner.hiddenFrom !== null) cuts.push({ start: inner.hiddenFrom, end, kind });
      else if (isKnown) cuts.push({ start: index, end, kind: "" });
      inner.hiddenFrom = inner.command === "\\iftrue" ? index : null;
      if (command === "\\fi") open.pop();
    }
  }
  const unclosed = open.find(({ hiddenFrom }) => hiddenFrom !== null);
  return unclosed ? [...cuts, { start: unclosed.hiddenFrom!, end: text.length, kind }] : cuts;
}
