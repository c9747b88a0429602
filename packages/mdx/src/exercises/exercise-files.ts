import { listed } from "@lightcone/base";
import type { LessonProblem, Notation } from "../model/ir.ts";
import { nearest } from "../diagnostics/nearest.ts";
import { meantBy, openAnswerFolder, readAnswers } from "./answer-folder.ts";
import { asideWarnings } from "./hint-problems.ts";
import type { LessonExercise, ExerciseFiles, ExerciseSource } from "../model/exercises.ts";

type Texts = Pick<
  LessonExercise,
  "start" | "test" | "finalTest" | "solution" | "explanation" | "right" | "wrong" | "hints"
>;

const needed = {
  start: "the initial code of the reader",
  solution: "the reference solution, which later cells use",
  test: 'the test, whose last expression is `judge({ ... })`. If a scene\'s checks are the test, name its cell instead: `<Exercise scene="ID" ...>`',
} as const;

/**
 * Reads the folder of an exercise, and reports missing and unknown files. An exercise that names a scene has a `sceneTest` in place of
 * test.ts, which is null after a mistake.
 */
export function readExerciseFolder(
  files: ExerciseFiles,
  id: string,
  { file, line, column }: { file: string; line: number; column: number },
  notation?: Notation,
  sceneTest?: ExerciseSource | null,
): { readonly texts: Texts | null; readonly problems: readonly LessonProblem[] } {
  const folder = `exercises/${id}/`;
  const base = file.replace(/[^/]+$/, "");
  const problems: LessonProblem[] = [];
  const opened = openAnswerFolder(
    files,
    sceneTest === undefined ? "exercise" : "exercise with a scene",
    id,
    base,
  );
  const { own, sourceOf } = opened;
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
        ? `Write the files ${listed(opened.code)} in ${base}${folder}.`
        : `Rename the folder exercises/${similar}, or write \`id="${similar}"\`.`;
    return { texts: null, problems: [{ file, line, column, message, hint }] };
  }
  const renamed = own.map((name) => meantBy(name, opened));
  for (const [name, what] of Object.entries(needed))
    if (opened.code.includes(`${name}.ts`) && ![...own, ...renamed].includes(`${name}.ts`)) {
      const message = `the exercise \`${id}\` has no ${name}.ts`;
      problems.push({ file, line, column, message, hint: `Write ${base}${folder}${name}.ts: ${what}.` });
    }
  const { answers, problems: inFiles } = readAnswers(opened, notation);
  problems.push(...inFiles);
  // A misnamed file is reported above, and its code can still be judged.
  const misnamed = own.filter((name) => name.endsWith(".ts") && !opened.known.includes(name));
  const find = (name: string) =>
    own.includes(name) ? name : misnamed.find((each) => meantBy(each, opened) === name);
  const start = find("start.ts");
  const testFile = find("test.ts");
  const test = sceneTest === undefined ? testFile && sourceOf(testFile) : sceneTest;
  const solution = find("solution.ts");
  if (!start || !test || !solution) return { texts: null, problems };
  return {
    texts: {
      start: sourceOf(start),
      test,
      ...(own.includes("final-test.ts") && { finalTest: sourceOf("final-test.ts") }),
      solution: sourceOf(solution),
      ...answers,
    },
    problems,
  };
}

/** The warnings about the hints and explanations of the lesson in `file`. */
export const warningsInFiles = (files: ExerciseFiles, file: string): LessonProblem[] =>
  Object.entries(files)
    .filter(([path]) => /\/(?:hints|explanation)\.md$/.test(path))
    .flatMap(([path, text]) => asideWarnings(text, file.replace(/[^/]+$/, "") + path));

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
      hint: `Write \`<Exercise id="${folder}" title="...">\` in the lesson. If the exercise has a new id, rename the folder, and add the old id to its \`formerIds\`, so that readers keep their work. If it is gone, remove the folder.`,
    }));
}

/** The folders in `exercises`, without the files beside them. */
const foldersOf = (paths: readonly string[]): readonly string[] => [
  ...new Set(paths.flatMap((path) => /^exercises\/([^/]+)\//.exec(path)?.[1] ?? [])),
];

/** Whether a file is in `exercises` itself. */
const isLoose = (path: string): boolean => /^exercises\/[^/]+$/.test(path);
