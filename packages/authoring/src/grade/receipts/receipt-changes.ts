import { hashOf, testId, type Receipt } from "@lightcone/notebook/exercises";
import { withOldNames } from "@lightcone/notebook/module-names";
import type { RunRequest } from "@lightcone/runtime";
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

/** `request` judges the answer now, and `versions` are those of the packages here. */
export function changesSince(
  receipt: Receipt,
  { lesson, exercise }: FoundExercise,
  { chain, seed, budget }: RunRequest,
  versions: Readonly<Record<string, string>>,
): Changes {
  const then = new Map(receipt.cells.map(({ id, hash }) => [id, hash]));
  const now = new Map(chain.map(({ id, source }) => [id, hashOf(source)]));
  const renamed = new Map(chain.map(({ id, source }) => [id, hashOf(withOldNames(source))]));
  const own = [receipt.exercise, testId(receipt.exercise), exercise.id, testId(exercise.id)];
  const cells = [...new Set([...then.keys(), ...now.keys()])].filter(
    (id) => !own.includes(id) && then.get(id) !== now.get(id) && then.get(id) !== renamed.get(id),
  );
  const isAnswerEdited = then.get(receipt.exercise) !== now.get(exercise.id);
  const isTestChanged = then.get(testId(receipt.exercise)) !== now.get(testId(exercise.id));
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
    ...otherVersions(receipt, versions),
  ];
  return {
    isAnswerEdited,
    isTestChanged,
    cells,
    sentences: sentences.filter((sentence) => sentence !== false),
  };
}

/** The packages of a release share its version, so one sentence is enough if all of them differ in the same way. */
function otherVersions({ packages }: Receipt, here: Readonly<Record<string, string>>): string[] {
  const sentence = (subject: string, name: string) =>
    `The receipt was made with ${subject} ${packages[name]}. The version here is ${here[name] ?? "unknown"}.`;
  const changed = Object.keys(packages).filter((name) => here[name] !== packages[name]);
  const ofRelease = new Set(changed.map((name) => sentence("Lightcone", name)));
  const isOtherRelease = ofRelease.size === 1 && Object.keys(here).every((name) => changed.includes(name));
  return isOtherRelease ? [...ofRelease] : changed.map((name) => sentence(name, name));
}
