import { toTestId, type Receipt } from "@lightcone/cells/exercises";
import { matchesHash } from "@lightcone/cells/former-names";
import type { RunRequest } from "@lightcone/cells/runtime";
import { thisRelease } from "../../compare/release.ts";
import type { FoundExercise } from "../../exercises/find-exercise.ts";

/** The changes since a receipt was made. They are not errors: the current course judges the answer. */
export type Changes = {
  readonly isAnswerEdited: boolean;
  readonly isTestChanged: boolean;
  /** The ids of the changed cells that the answer or the test uses. */
  readonly cells: readonly string[];
  /** One sentence for each change. */
  readonly sentences: readonly string[];
};

/** `request` judges the answer now. */
export function changesSince(
  receipt: Receipt,
  { lesson, exercise }: FoundExercise,
  { chain, seed, budget }: RunRequest,
): Changes {
  const then = new Map(receipt.cells.map(({ id, hash }) => [id, hash]));
  const now = new Map(chain.map(({ id, source }) => [id, source]));
  function hasChanged(formerId: string, id: string) {
    const source = now.get(id);
    return source === undefined ? then.has(formerId) : !matchesHash(source, then.get(formerId));
  }
  const own = [receipt.exercise, toTestId(receipt.exercise), exercise.id, toTestId(exercise.id)];
  const cells = [...new Set([...then.keys(), ...now.keys()])].filter(
    (id) => !own.includes(id) && hasChanged(id, id),
  );
  const isAnswerEdited = hasChanged(receipt.exercise, exercise.id);
  const isTestChanged = hasChanged(toTestId(receipt.exercise), toTestId(exercise.id));
  const sentences = [
    receipt.exercise !== exercise.id &&
      `The id of the exercise was "${receipt.exercise}" when the receipt was made.`,
    receipt.lesson !== lesson.slug && `Its lesson was "${receipt.lesson}" when the receipt was made.`,
    isAnswerEdited && "The answer was edited after the receipt was made.",
    isTestChanged && "The test of the exercise has changed.",
    ...cells.map((id) => {
      if (!now.has(id)) return `The cell "${id}" is no longer used.`;
      return then.has(id) ? `The cell "${id}" has changed.` : `The cell "${id}" is new.`;
    }),
    (seed !== receipt.seed || budget !== receipt.budget) &&
      "The seed or the budget of the exercise has changed.",
    ...otherRelease(receipt),
  ];
  return {
    isAnswerEdited,
    isTestChanged,
    cells,
    sentences: sentences.filter((sentence) => sentence !== false),
  };
}

/** A sentence if the receipt names another release than this one. Pages up to 1.4.0 named none. */
export function otherRelease({ packages }: Pick<Receipt, "packages">): string[] {
  const release = packages["lightcone"] ?? packages["@lightcone/simulation"] ?? thisRelease;
  if (release === thisRelease) return [];
  return [`The receipt was made with Lightcone ${release}. The version here is ${thisRelease}.`];
}
