/** Finds the citations of LaTeX, MyST, Sphinx and Jekyll. They stay text in Markdown, and MDX reads their braces as code. */
import { isError } from "../diagnostics/problem.ts";
import type { LessonProblem } from "../model/ir.ts";

export type ForeignCitation = {
  readonly index: number;
  readonly end: number;
  readonly message: string;
  readonly hint: string;
};

/** Each has the name of the command, and then the keys. */
const forms = [
  /(\\[a-z]{0,10}[cC]ite[a-z]*)\*?(?:\[[^[\]]*\]){0,2}\{([^{}]+)\}/g,
  /(\{cite(?::\w+)?\}|:cite(?::\w+)?:)`([^`]+)`/g,
  /\{% *(cite) ([^%]+)%\}/g,
];

export const findForeignCitations = (text: string): ForeignCitation[] =>
  forms
    .flatMap((form) => [...text.matchAll(form)])
    .map(({ 0: written, 1: command, 2: keys, index }) => ({
      index,
      end: index + written.length,
      message: `\`${command}\` does not cite in a lesson`,
      hint: `Write \`${toBrackets(keys!)}\`, or put it in backticks if this is not a citation.`,
    }));

/** Leaves out the text around the keys of a role, and the options of Jekyll. */
function toBrackets(list: string): string {
  const keys = list.replace(/\{[^{}]*\}| -.*/g, "").match(/[^\s,]+/g) ?? [];
  return `[${keys.map((key) => `@${key}`).join("; ")}]`;
}

/** Gives the errors that the braces of such a citation cause in this MDX file the advice about citations. */
export function explainForeignCitations(
  problems: readonly LessonProblem[],
  text: string,
  file: string,
): LessonProblem[] {
  const lines = text.split("\n");
  return problems.map((problem) => {
    const line = lines[problem.line - 1] ?? "";
    const at = problem.column - 1;
    if (problem.file !== file || !isError(problem) || line[at] !== "{") return problem;
    const found = findForeignCitations(line).find(({ index, end }) => index <= at && at < end);
    return found ? { ...problem, message: found.message, hint: found.hint } : problem;
  });
}
