import type { LessonProblem, Notation } from "../text/ir.ts";
import { isKebabCase, toKebabCase } from "../course/names.ts";
import { nearest } from "../diagnostics/nearest.ts";
import { explanationProblems, hintProblems } from "./hint-problems.ts";
import type { LessonExercise, RightAnswer, WrongAnswer } from "./types.ts";

/** The texts in the folder `exercises` of a lesson, by their paths from the lesson: `exercises/vote-once/start.ts`. */
export type ExerciseFiles = Readonly<Record<string, string>>;

type Texts = Pick<
  LessonExercise,
  "start" | "test" | "finalTest" | "solution" | "explanation" | "right" | "wrong" | "hints"
>;

const needed = {
  start: "the initial code of the reader",
  solution: "the reference solution, which later cells use",
  test: "the test, whose last expression is `judge({ ... })`",
} as const;

/** Reads the folder of an exercise, and reports missing and unknown files. */
export function readExerciseFolder(
  files: ExerciseFiles,
  id: string,
  { file, line, column }: { file: string; line: number; column: number },
  notation?: Notation,
): { readonly texts: Texts | null; readonly problems: readonly LessonProblem[] } {
  const folder = `exercises/${id}/`;
  const base = file.replace(/[^/]+$/, "");
  const problems: LessonProblem[] = [];
  const own = Object.keys(files)
    .filter((path) => path.startsWith(folder))
    .map((path) => path.slice(folder.length))
    .sort();
  const sourceOf = (name: string) => ({ file: `${base}${folder}${name}`, text: files[`${folder}${name}`]! });
  if (own.length === 0) {
    const similar = nearest(id, foldersOf(Object.keys(files)));
    const loose = Object.keys(files).find(isLoose);
    if (similar === null && loose !== undefined) {
      const message = "this file is not in the folder of an exercise";
      const hint = `Move the files of the exercise \`${id}\` to ${base}${folder}.`;
      return { texts: null, problems: [{ file: base + loose, line: 1, column: 1, message, hint }] };
    }
    const message = `there is no folder exercises/${id}`;
    const hint =
      similar === null
        ? `Write the files start.ts, solution.ts and test.ts in ${base}${folder}.`
        : `Rename the folder exercises/${similar}, or write \`id="${similar}"\`.`;
    return { texts: null, problems: [{ file, line, column, message, hint }] };
  }
  const renamed = new Map(own.map((name) => [name, meantBy(name, own)]));
  for (const [name, what] of Object.entries(needed))
    if (!own.includes(`${name}.ts`) && ![...renamed.values()].includes(`${name}.ts`)) {
      const message = `the exercise \`${id}\` has no ${name}.ts`;
      problems.push({ file, line, column, message, hint: `Write ${base}${folder}${name}.ts: ${what}.` });
    }
  const right: RightAnswer[] = [];
  const wrong: WrongAnswer[] = [];
  for (const name of own) {
    const source = sourceOf(name);
    const report = (message: string, hint: string) =>
      problems.push({ file: source.file, line: 1, column: 1, message, hint });
    const [, kind, answer = ""] = /^(right|wrong)-(.+)\.ts$/.exec(name) ?? [];
    if (kind === "right" && isKebabCase(answer)) right.push({ ...source, name: answer });
    else if (kind === "wrong" && isKebabCase(answer)) {
      const comment = feedbackIn(source.text);
      const [, like = null] = /^@like wrong-(\S+)$/.exec(comment) ?? [];
      if (comment === "")
        report(
          "this wrong answer has no feedback",
          "Begin the file with a comment, `/** ... */`. Readers who give this answer see its text.",
        );
      if (like !== null && !own.includes(`wrong-${like}.ts`))
        report(`there is no wrong-${like}.ts`, "Name a wrong answer of this exercise after `@like`.");
      const feedback = like === null && comment !== "@evidence" ? comment : "";
      wrong.push({ ...source, name: answer, feedback, like });
    } else if (!/^(?:start|solution|test|final-test)\.ts$|^(?:hints|explanation)\.md$/.test(name))
      report(
        `the exercise \`${id}\` does not use the file ${name}`,
        adviceFor(name, renamed.get(name) ?? null),
      );
  }
  const hintsFile = `${folder}hints.md`;
  problems.push(...hintProblems(files[hintsFile] ?? "", `${base}${hintsFile}`, notation));
  const explanation = own.includes("explanation.md") ? sourceOf("explanation.md") : null;
  if (explanation) problems.push(...explanationProblems(explanation.text, explanation.file, notation));
  if (problems.length > 0) return { texts: null, problems };
  const hints = (files[hintsFile] ?? "").split(/^---[ \t]*$/m).map((hint) => hint.trim());
  return {
    texts: {
      start: sourceOf("start.ts"),
      test: sourceOf("test.ts"),
      ...(own.includes("final-test.ts") && { finalTest: sourceOf("final-test.ts") }),
      solution: sourceOf("solution.ts"),
      ...(explanation && { explanation }),
      right,
      wrong,
      hints: hints.filter((hint) => hint !== ""),
    },
    problems,
  };
}

/** The text of the comment at the beginning of a file; "" if there is none. */
function feedbackIn(source: string): string {
  const [, comment = ""] = /^\s*\/\*\*?([^]*?)\*\//.exec(source) ?? [];
  return comment.replace(/^[ \t]*\*? ?/gm, "").trim();
}

/** The folders without an exercise in the lesson. */
export function strayFolders(files: ExerciseFiles, ids: readonly string[], file: string): LessonProblem[] {
  const folders = foldersOf(Object.keys(files));
  const lacking = ids.filter((id) => !folders.includes(id)); // their problems already name a similar folder
  const named = lacking.map((id) => nearest(id, folders));
  return folders
    .filter((folder) => !ids.includes(folder) && !named.includes(folder))
    .sort()
    .map((folder) => ({
      file,
      line: 1,
      column: 1,
      message: `the lesson has no exercise for the folder exercises/${folder}`,
      hint: `Write \`<Exercise id="${folder}" title="...">\` in the lesson, or remove the folder.`,
    }));
}

/** The name that a file of an exercise should have; null if it has it, or if nothing similar is missing. */
function meantBy(name: string, own: readonly string[]): string | null {
  const [, kind, answer] = /^(right|wrong)[-_ ]?(.+)\.[a-z]+$/i.exec(name) ?? [];
  if (kind !== undefined) return `${kind.toLowerCase()}-${toKebabCase(answer!)}.ts`;
  const stem = name.replace(/\.[a-z]+$/i, "");
  const isFinal = /final|hidden|secret|private/i.test(stem) && /test|^final$/i.test(stem);
  if (isFinal) return own.includes("final-test.ts") ? null : "final-test.ts";
  const known = ["start.ts", "solution.ts", "test.ts", "hints.md", "explanation.md"].filter(
    (each) => !own.includes(each),
  );
  return (
    known.find((each) =>
      stem
        .toLowerCase()
        .split(/\W/)
        .some((word) => word !== "" && nearest(word, [each.replace(/\..*/, "")]) !== null),
    ) ?? null
  );
}

/** What to do with a file that an exercise does not use. */
function adviceFor(name: string, meant: string | null): string {
  if (/(?:\bcopy\b.*|\(\d+\)| \d)\.\w+$/i.test(name)) return "Remove this copy, or rename it.";
  return meant === null
    ? "Its files are start.ts, solution.ts, test.ts, right-NAME.ts, wrong-NAME.ts, hints.md and explanation.md."
    : `Rename it to ${meant}.`;
}

/** The folders in `exercises`, without the files beside them. */
const foldersOf = (paths: readonly string[]): readonly string[] => [
  ...new Set(paths.flatMap((path) => /^exercises\/([^/]+)\//.exec(path)?.[1] ?? [])),
];

/** Whether a file is in `exercises` itself. */
const isLoose = (path: string): boolean => /^exercises\/[^/]+$/.test(path);
