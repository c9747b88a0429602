/** Decides which outputs and modules a site may publish. A build and the visitors of `dev` get the same answers. */
import { createAnswerRequest, maskComments } from "@lightcone/cells";
import { isCourseModule } from "@lightcone/cells/module-names";
import type { LessonExercise, LessonIR } from "./ir.ts";
import { exerciseTest, piecesOf, publishedSolution } from "./lesson-code.ts";

type Exercises = Pick<LessonIR, "exercises">;

/** Whether a cell was recorded with the solution of a graded exercise, directly or through other code. */
export const usesHiddenSolution = ({ exercises }: Exercises, cell: string): boolean =>
  exercises.some(({ isGraded, usedBy }) => isGraded && usedBy.includes(cell));

/** The recorded verdicts that can quote values of a test. `wrong` has the check and the reason that each wrong answer fails with. */
type Verdicts = {
  readonly wrong?: Readonly<Record<string, string>>;
  readonly rules?: unknown;
  readonly probes?: unknown;
  readonly patterns?: unknown;
};

/**
 * The verdicts that readers may get. If the test ran with another exercise's hidden solution, they keep only the test's own words,
 * and no probes: those and their patterns depend on that solution.
 */
export function selectPublishedVerdicts<Recorded extends Verdicts>(
  lesson: LessonIR,
  exercise: LessonExercise,
  recorded: Recorded,
): Recorded {
  if (!isJudgedWithHiddenSolution(lesson, exercise)) return recorded;
  const wrong = Object.entries(recorded.wrong ?? {}).filter(([, reason]) =>
    isWrittenIn(exercise.test.text, reason),
  );
  return {
    ...recorded,
    wrong: Object.fromEntries(wrong),
    rules: undefined,
    probes: undefined,
    patterns: undefined,
  };
}

function isJudgedWithHiddenSolution(lesson: LessonIR, exercise: LessonExercise): boolean {
  const hidden = lesson.exercises.filter(({ id, isGraded }) => isGraded && id !== exercise.id);
  if (hidden.length === 0) return false;
  const pieces = piecesOf(lesson);
  // A wrong answer may use more of the lesson than the solution does.
  return [exercise.solution, ...exercise.wrong].some(({ text }) => {
    const { chain } = createAnswerRequest(pieces, exerciseTest(exercise), text);
    return hidden.some(({ id }) => chain.some((piece) => piece.id === id));
  });
}

/** Whether a reason, such as `["check 2","too-early"]`, has only a check's number or key and a constant `reason` of the test. */
function isWrittenIn(test: string, reason: string): boolean {
  const [check, code] = JSON.parse(reason) as [check: unknown, code?: unknown];
  const source = maskComments(test);
  const has = (pattern: string) => new RegExp(pattern).test(source);
  const isCheckWritten =
    /^check \d+$/.test(String(check)) || has(`[{,]\\s*["']?${RegExp.escape(String(check))}["']?\\s*:\\s*\\{`);
  return (
    isCheckWritten && (code === undefined || has(`\\breason:\\s*["']${RegExp.escape(String(code))}["']`))
  );
}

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
