/** Decides which outputs and modules a site may publish. A build and the visitors of `dev` get the same answers. */
import { maskComments } from "@lightcone/cells";
import { isCourseModule } from "@lightcone/cells/module-names";
import type { LessonIR } from "./ir.ts";
import { publishedSolution } from "./lesson-code.ts";

type Exercises = Pick<LessonIR, "exercises">;

/** Whether a cell was recorded with the solution of a graded exercise, directly or through other code. */
export const usesHiddenSolution = ({ exercises }: Exercises, cell: string): boolean =>
  exercises.some(({ isGraded, usedBy }) => isGraded && usedBy.includes(cell));

/** The parts of a lesson or a lab that readers get. `allowed` are the modules that it offers to answers. */
export type PublishedParts = {
  readonly code: readonly string[];
  readonly texts: readonly string[];
  readonly allowed: readonly string[];
};

export function listPublishedParts(lesson: LessonIR): PublishedParts {
  const code = [...lesson.cells, ...(lesson.drills ?? [])].map(({ source }) => source);
  const texts = [lesson.body];
  for (const exercise of lesson.exercises) {
    code.push(exercise.start.text, exercise.test.text, publishedSolution(exercise));
    texts.push(...exercise.hints);
  }
  for (const { hints } of lesson.repairs ?? []) texts.push(...hints);
  return { code, texts, allowed: lesson.exercises.flatMap(({ imports = [] }) => imports) };
}

const importInCode = /\b(?:from|import)\s*\(?\s*["']([^"'\n]+)["']/g;
/** A listing or inline code that shows readers an import. A sentence that only names a module does not count. */
const importInText = /(?:^[ \t>]*|`)import\b[^;"'`]*["']([^"'\n]+)["']/gm;
const commentInText = /<!--[^]*?-->|\/\*[^]*?\*\//g;

/** The course's own modules that these parts import, such as `course/ring`. */
export function findCourseImports({ code, texts, allowed }: PublishedParts): string[] {
  const matches = [
    ...code.flatMap((source) => [...maskComments(source).matchAll(importInCode)]),
    ...texts.flatMap((text) => [...text.replace(commentInText, "").matchAll(importInText)]),
  ];
  const permitted = allowed.map((permit) => permit.split(":")[0]!.trim()); // names may follow the module
  return [...permitted, ...matches.map((match) => match[1]!)].filter(isCourseModule);
}
