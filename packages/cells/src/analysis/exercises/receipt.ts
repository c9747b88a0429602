import type { DrillTry } from "./assigned-drill.ts";

/** The answer to an exercise, or to a lab: `toLabSlug` and `labAnswer` give its names. */
export type ReceiptAnswer = {
  readonly lesson: string;
  readonly exercise: string;
  /** The code of the answer. All other cells and the test come from the lesson. */
  readonly answer: string;
  /** The reader's answers to other graded exercises, by their ids. Those that this one builds on must pass. */
  readonly uses?: Readonly<Record<string, string>> | undefined;
};

/**
 * Proof that an answer passed. It contains enough to judge the answer again elsewhere, and to see what has changed
 * since.
 */
type Proof = ReceiptAnswer & {
  readonly format: "lightcone-receipt";
  /** The cells that ran, in order, with hashes of their code: those that the answer needs, the answer, and the test. */
  readonly cells: readonly { readonly id: string; readonly hash: string }[];
  readonly seed: number;
  readonly budget: number;
  /** The release that made it, such as `{ lightcone: "1.5.0" }`. Pages up to 1.4.0 left it empty. */
  readonly packages: Readonly<Record<string, string>>;
} & ReceiptLabel;

/** Identifies the student for a teacher. The download adds it. It proves nothing, because anyone can edit it. */
export type ReceiptLabel = {
  /** The name that the reader has entered. */
  readonly student?: string | undefined;
  /** The title of the course. */
  readonly course?: string | undefined;
  /** The day of the download by the reader's clock: `2026-12-24`. */
  readonly date?: string | undefined;
};

/**
 * No longer written. Its fingerprint includes the sentences of the checks, so it becomes useless when one of them is
 * reworded.
 */
export type Receipt1 = Proof & { readonly version: 1; readonly fingerprint: string };

export type Receipt2 = Proof & {
  readonly version: 2;
  /** A hash of the checks and their results, but not of their wording. */
  readonly verdict: string;
};

/** All answers to an assignment, finished or not. It claims no verdicts and no points, because `grade` judges every answer. */
export type Receipt3 = Pick<Proof, "format" | "packages"> &
  ReceiptLabel & {
    readonly version: 3;
    /** The id of the assignment. */
    readonly assignment: string;
    /** One for each exercise and each lab. A task that the reader has not begun has its starter. */
    readonly answers: readonly ReceiptAnswer[];
  };

/** The same for an assignment with drills. An older release must refuse it, because it would drop their points. */
export type Receipt4 = Omit<Receipt3, "version"> & {
  readonly version: 4;
  readonly drills: readonly {
    readonly lesson: string;
    readonly drill: string;
    readonly tries: readonly DrillTry[];
  }[];
};

export type AssignmentReceipt = Receipt3 | Receipt4;

/** The receipt of one answer. */
export type Receipt = Receipt1 | Receipt2;

export const receiptFormat = "lightcone-receipt";

/** The answer of a stored receipt, if it passed a test with one of these hashes. Null for any other stored data. */
export function findAcceptedAnswer(kept: unknown, ...testHashes: readonly string[]): string | null {
  if (typeof kept !== "object" || kept === null) return null;
  const { format, answer, cells } = kept as Partial<Receipt>;
  if (format !== receiptFormat || typeof answer !== "string" || !Array.isArray(cells)) return null;
  const isSameTest = cells.some(
    (cell: unknown) =>
      typeof cell === "object" &&
      cell !== null &&
      exerciseTest.test(String((cell as { id?: unknown }).id)) &&
      testHashes.includes(String((cell as { hash?: unknown }).hash)),
  );
  return isSameTest ? answer : null;
}

const exerciseTest = /\/test$/;
