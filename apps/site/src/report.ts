import type { LessonProblem } from "@lightcone/mdx";

/** The message of a failed build, with one line for each problem. */
export function report(problems: readonly LessonProblem[]): string {
  const lines = problems.map((p) => `${p.file}:${p.line}:${p.column} ${p.message} — ${p.hint}`);
  return `The course has ${lines.length === 1 ? "a problem" : `${lines.length} problems`}:\n${lines.join("\n")}`;
}
