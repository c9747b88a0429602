/** The part of a lesson that one embed needs. All functions are pure. */
import type { LessonCell, LessonInput } from "@lightcone/lessons";
import { inputCell, inputId, notebook } from "@lightcone/notebook";
import type { ExerciseData, Lesson } from "../../session/lesson.ts";

/** An exercise with the solution that its lesson's page has. */
export type Solved = Pick<ExerciseData, "id" | "title" | "solution" | "seed" | "budget" | "position">;

export type WholeLesson = {
  readonly cells: readonly LessonCell[];
  readonly inputs: readonly LessonInput[];
  readonly exercises: readonly Solved[];
};

export type EmbeddedLesson = Required<Pick<Lesson, "cells" | "inputs">> & {
  /** The inputs that the embed shows, because its code depends on them. */
  readonly controls: readonly LessonInput[];
};

/**
 * Returns a function that cuts out the cells and inputs for the embed of a cell or an exercise. The solutions of other
 * exercises become ordinary cells, because the reader cannot solve them there.
 */
export function embedsOf({ cells, inputs, exercises }: WholeLesson): (id: string) => EmbeddedLesson {
  const solutions = exercises.map(({ id, title, solution: source, seed, budget, position }): LessonCell => {
    return { id, title, source, seed, budget, position, expectThrows: null, expectError: null };
  });
  const all = [...cells, ...solutions].sort((one, other) => one.position.line - other.position.line);
  const related = notebook([...inputs.map((input) => inputCell(input)), ...all]);
  return (id) => {
    const chain = new Set(related.chainOf(id));
    const controls = inputs.filter(({ name }) => chain.has(inputId(name)));
    // An answer may use any name of the lesson, not only those that the solution uses.
    if (exercises.some((exercise) => exercise.id === id))
      return { cells: all.filter((cell) => cell.id !== id), inputs, controls };
    const shown = controls.map((input) => ({ ...input, cell: id }));
    return { cells: all.filter((cell) => chain.has(cell.id)), inputs: shown, controls: shown };
  };
}
