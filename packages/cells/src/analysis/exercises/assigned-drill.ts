/** The rules for a drill in an assignment. The page and `grade` both use them, and receipts depend on the seeds. */
import { hashText } from "./hash.ts";

/** A student answers one variant after another, each once, until `variants` are right or `tries` are used. */
export type DrillTerms = { readonly points: number; readonly variants: number; readonly tries: number };

/** The answer to one variant. */
export type DrillTry = {
  /** It counts from 1. */
  readonly number: number;
  /** The name from which the seed was derived. The student may have corrected it since. */
  readonly student: string;
  readonly seed: number;
  /** The hash of the drill's source, and the fingerprint of the variant. They show whether either has changed since. */
  readonly hash: string;
  readonly fingerprint: string;
  /** It shows whether only the key has changed. Tries of release 1.1.0 lack it. */
  readonly questionHash?: string | undefined;
  readonly answer: Readonly<Record<string, string | readonly string[]>>;
  /** The page's verdict. Anybody can edit it, so it never earns points by itself. */
  readonly isRight: boolean;
};

/** A name without case, accents, punctuation and the order of its words. Empty if it has no letter or digit. */
export function normalizeName(name: string): string {
  const letters = name
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[\u0300-\u036f'’]/g, "");
  return (letters.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).sort().join(" ");
}

/** These seeds lie above those that an address can open. The lesson's slug has no part in them, because it may change. */
export function deriveAssignedSeed(
  assignment: string,
  drill: string,
  { student, number }: Pick<DrillTry, "student" | "number">,
): number {
  const hash = hashText(JSON.stringify([number, assignment, drill, normalizeName(student)]));
  return 2 ** 32 + Number.parseInt(hash.slice(-8), 16);
}

/** The first answer to each of the allowed variants, in their order. */
export const selectCountedTries = (all: readonly DrillTry[], { tries }: DrillTerms): DrillTry[] =>
  Array.from({ length: tries }, (_, place) => all.find(({ number }) => number === place + 1) ?? []).flat();

/** The number of right answers that earn points. */
export const countSolvedVariants = (
  { variants }: DrillTerms,
  tries: readonly Pick<DrillTry, "isRight">[],
): number => Math.min(variants, tries.filter(({ isRight }) => isRight).length);

/** Each right answer earns an equal share. The sum is rounded down to hundredths. */
export const scoreDrill = (terms: DrillTerms, tries: readonly Pick<DrillTry, "isRight">[]): number =>
  Math.floor((Math.round(terms.points * 100) * countSolvedVariants(terms, tries)) / terms.variants) / 100;
