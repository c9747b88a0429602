/** The front matter of a note is read leniently. This file finds the keys whose values were dropped although they matter. */
import type { readNoteHead } from "../markdown/note-head.ts";
import type { LessonProblem } from "../model/ir.ts";
import { howToLoadWorks } from "../diagnostics/bibliography-advice.ts";
import { noEffectWarning } from "../diagnostics/no-effect.ts";

export function findNoteHeadProblems(
  text: string,
  head: ReturnType<typeof readNoteHead>,
  file: string,
): LessonProblem[] {
  const rules = [
    { key: "draft", isRead: head.isDraft, example: "true" },
    { key: "needs", isRead: head.needs.length > 0, example: "[slug]" },
    { key: "objectives", isRead: head.objectives.length > 0, example: '["Explain quorums."]' },
    { key: "formerAnchors", isRead: Object.keys(head.formerAnchors).length > 0, example: "{ old: new }" },
  ];
  const lines = text.split("\n", head.rest.search(/[^\n]|$/));
  const inValues = rules.flatMap(({ key, isRead, example }) => {
    const index = lines.findIndex((line) => line.startsWith(`${key}:`));
    if (
      isRead ||
      index < 0 ||
      emptyValue.test(
        lines
          .slice(index)
          .join("\n")
          .slice(key.length + 1),
      )
    )
      return [];
    const at = { line: index + 1, column: 1 };
    // The site would publish a note that its author meant to hold back.
    if (key === "draft")
      return {
        file,
        ...at,
        message: "`draft` is neither true nor false",
        hint: "Write `draft: true` to keep this note out of the site, or `draft: false` to publish it.",
      };
    return noEffectWarning(file, {
      at,
      setting: key,
      reason: "its value cannot be read",
      hint: `Write it like \`${key}: ${example}\`, and put each text of the front matter that contains a colon in quotes.`,
    });
  });
  return [...inValues, ...findBibliographyKey(lines, file)];
}

/** The key is harmless if it names only the file that the course loads anyway. */
function findBibliographyKey(lines: readonly string[], file: string): LessonProblem[] {
  const index = lines.findIndex((line) => /^bibliography\s*[:=]/.test(line));
  if (index < 0 || /^\w+\W+bibliography\.(?:bib|csl\.json)\W*$/.test(lines[index]!)) return [];
  return [
    noEffectWarning(file, {
      at: { line: index + 1, column: 1 },
      setting: "bibliography",
      reason: "all lessons share the bibliography of the course",
      hint: `${howToLoadWorks}, and remove this key.`,
    }),
  ];
}

/** A value that asks for nothing, or a key with nothing below it. */
const emptyValue = /^\s*(?:["']?(?:false|no|off|null|0)\b|\[\s*\]|\{\s*\}|~|$|\n(?:---|[^\s-]))/i;
