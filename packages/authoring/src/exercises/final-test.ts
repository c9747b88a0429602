import type { LessonExercise } from "@lightcone/mdx";

/**
 * The exercise with its final test in place of the page's test; null if it has none. Each test has a run and a budget of its own, so
 * the final test cannot change the verdict that the page gave.
 */
export const withFinalTest = (exercise: LessonExercise): LessonExercise | null =>
  exercise.finalTest ? { ...exercise, test: exercise.finalTest } : null;
