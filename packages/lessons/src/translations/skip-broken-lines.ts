import { syntaxProblem } from "../diagnostics/json.ts";
import type { LessonProblem } from "../model/ir.ts";

/** Each mistake costs another pass over the text. */
const MAX_PROBLEMS = 20;

/**
 * Finds the syntax errors in a file with messages. A message usually has a line of its own, so the search replaces a broken one with
 * an empty note, and continues. `json` is the text that results; null if it is still not JSON.
 */
export function skipBrokenLines(
  text: string,
  file: string,
): { json: string | null; problems: LessonProblem[] } {
  const lines = text.split("\n");
  const problems: LessonProblem[] = [];
  while (problems.length < MAX_PROBLEMS) {
    const json = lines.join("\n");
    const problem = syntaxProblem(json, file);
    if (problem === null) return { json, problems };
    // An error in any other line may follow from an earlier one.
    if (!isWholeMessage(lines[problem.line - 1] ?? ""))
      return { json: null, problems: problems.length > 0 ? problems : [problem] };
    problems.push(problem);
    const isLast = lines.slice(problem.line).join("").trimStart().startsWith("}");
    lines[problem.line - 1] = isLast ? '"@": ""' : '"@": "",';
  }
  return { json: null, problems };
}

const isWholeMessage = (line: string) =>
  /^\s*"@?\w+\.\w+"/.test(line) && line.split("{").length === line.split("}").length;
