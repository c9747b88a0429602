import { createNotebook } from "@lightcone/cells";
import { visit } from "unist-util-visit";
import { codeBlocksOf } from "../components/read-imports.ts";
import { readDrill } from "./read-drill.ts";
import type { LessonCell, LessonDrill, LessonProblem, Notation } from "../model/ir.ts";
import { didYouMean, nearest, typosBetween } from "../diagnostics/nearest.ts";
import { findWords } from "../recovery/causes.ts";
import { declaredNames } from "../recovery/sound-parts.ts";
import { isElement, type MdxElement } from "../text/elements.ts";
import { idOf } from "../text/tree.ts";
import type { Tree } from "../model/tree.ts";
import { readExerciseFolder, strayFolders } from "./exercise-files.ts";
import { namedSceneProblems, readSceneTest } from "./named-scenes.ts";
import { type QuestionContext, readQuestion } from "./read-question.ts";
import { exerciseSchema, readBySchema } from "./schemas.ts";
import type { LessonExercise, LessonQuestion, ExerciseFiles } from "../model/exercises.ts";

export type ExerciseReading = {
  readonly exercises: readonly LessonExercise[];
  readonly questions: readonly LessonQuestion[];
  readonly drills: readonly LessonDrill[];
  readonly problems: readonly LessonProblem[];
};

/** Reads the exercises, drills, predictions and quizzes of a lesson, and finds their problems. */
export function readExercises(
  tree: Tree,
  text: string,
  lesson: QuestionContext & {
    readonly files: ExerciseFiles;
    readonly notation: Notation;
    readonly hasAllCells: boolean;
  },
): ExerciseReading {
  const { file, cells, files } = lesson;
  const exercises: LessonExercise[] = [];
  const questions: LessonQuestion[] = [];
  const drills: LessonDrill[] = [];
  const problems: LessonProblem[] = [];
  const taken = new Map(cells.map(({ id, position }) => [id, position.line - 1]));
  const claimed: string[] = [];
  const isMisspelledExercise = (name: string | null) =>
    name !== null &&
    typosBetween(name, "Exercise") <= 2 &&
    !codeBlocksOf(tree).some(({ value }) => findWords(value).includes(name));
  let isClear = true; // whether the id of every exercise is known
  let section: string | null = null;

  visit(tree, (node) => {
    if (node.type === "heading") section = idOf(node) ?? section;
    if (!isElement(node)) return;
    if (node.name !== "Exercise" && isMisspelledExercise(node.name)) isClear = false;
    const isDrill = node.name === "Drill";
    if (!isDrill && node.name !== "Exercise" && node.name !== "Quiz" && node.name !== "Predict") return;
    const { line, column } = node.position!.start;
    const at = { file, line, column };
    if (node.type === "mdxJsxTextElement") {
      const hint = `Put ${isDrill ? "it" : "each of its two tags"} on a line of its own, with a blank line before and after.`;
      problems.push({ ...at, message: `\`${node.name}\` cannot be inside a line of text`, hint });
      if (node.name === "Exercise") isClear = false;
      return;
    }
    const take = (id: string): void => {
      const first = taken.get(id);
      if (first === undefined) taken.set(id, line);
      else {
        const hint = "Choose another id: cells, exercises and questions of a lesson cannot share one.";
        problems.push({ ...at, message: `the id \`${id}\` is already taken on line ${first}`, hint });
      }
    };
    if (node.name === "Exercise") {
      const { value, sound, problems: inAttributes } = readBySchema(node, exerciseSchema, file);
      problems.push(...inAttributes);
      if (sound.id === undefined) {
        isClear = false;
        return;
      }
      for (const name of [sound.id, ...(sound.formerIds ?? [])]) take(name);
      claimed.push(sound.id);
      const scene = sound.scene ? readSceneTest(sound.scene, at, { ...lesson, exercises }) : null;
      const sceneTest = namesScene(node) ? (scene?.test ?? null) : undefined;
      const { texts, problems: inFolder } = readExerciseFolder(
        files,
        sound.id,
        at,
        lesson.notation,
        sceneTest,
      );
      problems.push(...(scene?.problems ?? []), ...inFolder);
      if (texts === null || (value === null && !canRun(node, sound))) return;
      const { graded, ...attributes } = value ?? exerciseSchema.parse({ title: sound.id, ...sound });
      const place = { section, position: { line, column } };
      exercises.push({ ...attributes, ...(graded && { isGraded: true }), ...texts, usedBy: [], ...place });
    } else if (isDrill) {
      const { drill, problems: inDrill } = readDrill(node, lesson, section);
      problems.push(...inDrill);
      if (drill === null) return;
      take(drill.id);
      drills.push(drill);
    } else {
      const { question, problems: inQuestion } = readQuestion(node, text, lesson);
      problems.push(...inQuestion);
      if (question === null) return;
      take(question.id);
      questions.push(question);
    }
  });
  return {
    exercises: exercises.map((one) => ({
      ...one,
      usedBy: usersOf(one.id, cells, exercises).filter((user) => user !== one.scene),
    })),
    questions,
    drills,
    problems: [
      ...problems,
      ...(lesson.hasAllCells && isClear && claimed.length === exercises.length
        ? [
            ...unknownForbids(exercises, cells, file),
            ...exercises.flatMap((one) => namedSceneProblems(one, { file, cells, exercises })),
          ]
        : []),
      ...(isClear ? strayFolders(files, claimed, file) : []),
    ],
  };
}

/** Whether an exercise has the attribute `scene`, even with a mistake. It then needs no test.ts. */
const namesScene = ({ attributes }: MdxElement): boolean =>
  attributes.some((one) => "name" in one && nearest(one.name, Object.keys(exerciseSchema.shape)) === "scene");

/** A misspelled name in `forbids` would forbid nothing. */
function unknownForbids(
  exercises: readonly LessonExercise[],
  cells: readonly LessonCell[],
  file: string,
): LessonProblem[] {
  if (!exercises.some(({ forbids }) => forbids)) return [];
  const names = [
    ...cells.map(({ source }) => source),
    ...exercises.map(({ solution }) => solution.text),
  ].flatMap(declaredNames);
  return exercises.flatMap(({ forbids = [], position }) =>
    forbids
      .filter((name) => !names.includes(name))
      .map((name) => ({
        file,
        ...position,
        message: `this exercise forbids \`${name}\`, which no cell or solution defines`,
        hint: `${didYouMean(name, names)}Correct the name, or remove it.`,
      })),
  );
}

/** The cells that use the answer to an exercise, directly or through other code. */
function usersOf(
  id: string,
  cells: readonly LessonCell[],
  exercises: readonly LessonExercise[],
): readonly string[] {
  const findUsers = (unsolved?: LessonExercise) => {
    const answers = exercises.map((one) => ({
      id: one.id,
      source: (one === unsolved ? one.start : one.solution).text,
      scene: one.scene,
      position: one.position,
    }));
    return createNotebook(
      [...cells, ...answers].sort((a, b) => a.position.line - b.position.line),
    ).getDependents(id);
  };
  const users = new Set(findUsers());
  // A scene is recorded with the starter of its exercise, which may use more than the solution does.
  for (const other of exercises) {
    if (other.id === id || other.scene === undefined) continue;
    if (findUsers(other).includes(other.scene)) users.add(other.scene);
  }
  return cells.map((cell) => cell.id).filter((cell) => users.has(cell));
}

/** Whether the wrong attributes of an exercise only name it. Any other one, such as a misspelled budget, may change a verdict. */
const canRun = ({ attributes }: MdxElement, sound: object): boolean =>
  attributes.every(
    (one) =>
      "name" in one &&
      (one.name in sound ||
        /^(?:title|formerIds)$/.test(nearest(one.name, Object.keys(exerciseSchema.shape)) ?? "")),
  );
