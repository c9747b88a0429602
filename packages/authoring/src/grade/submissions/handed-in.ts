/** The files that a class has handed in, each with its receipt and its owner. */
import { withoutReceiptName } from "@lightcone/base";
import { decodeLossily } from "@lightcone/mdx/encodings";
import type { DrillTry, Receipt, AssignmentReceipt, ReceiptAnswer } from "@lightcone/cells/exercises";
import { receiptIn } from "../receipts/read-receipt.ts";
import { mostFileBytes, readClassFiles, type ClassFile } from "./class-files.ts";
import { ownersOf, type Owner } from "./owners.ts";

export type HandedIn = {
  /** The path from the folder of the class, with slashes. */
  readonly file: string;
  /** The receipt, or the reason why the file is not a valid one. Null if it was not meant as one. */
  readonly receipt: Receipt | AssignmentReceipt | string | null;
  /** The student, or the reason why the owner is unclear. */
  readonly owner: Owner | string;
};

/**
 * Reads all files in a folder or zip.
 * @throws {Refusal} if the whole is unreadable or too large.
 */
export async function readHandedIn(path: string): Promise<HandedIn[]> {
  const files = await readClassFiles(path, contentOf);
  const owners = ownersOf(
    files.map(({ file, heading, receipt }) => ({
      file,
      heading,
      typed: isReceipt(receipt) ? (receipt.student ?? "") : "",
      answered: answersIn(receipt).map(({ lesson, exercise }) => `${lesson}/${exercise}`),
    })),
  );
  return files.map(({ file, receipt }, index) => ({ file, receipt, owner: owners[index]! }));
}

export const isReceipt = (receipt: HandedIn["receipt"]): receipt is Receipt | AssignmentReceipt =>
  receipt !== null && typeof receipt !== "string";

export const assignmentOf = (receipt: Receipt | AssignmentReceipt): string | null =>
  "answers" in receipt ? receipt.assignment : null;

/** The work on a drill. `exercise` is the drill's id, and it has no code. */
export type GivenDrill = ReceiptAnswer & { readonly assignment: string; readonly tries: readonly DrillTry[] };

export function answersIn(receipt: HandedIn["receipt"]): readonly (ReceiptAnswer | GivenDrill)[] {
  if (!isReceipt(receipt)) return [];
  if (!("answers" in receipt)) return [receipt];
  const { assignment, answers } = receipt;
  const drills = "drills" in receipt ? receipt.drills : [];
  return [
    ...answers.map((answer) => ({ uses: {}, ...answer })),
    ...drills.map(({ lesson, drill, tries }) => ({ lesson, exercise: drill, answer: "", assignment, tries })),
  ];
}

/**
 * The receipt of a single exercise may lack `uses`. For points, it builds on the other answers that the student has handed in,
 * because a reference solution would solve the earlier exercise for them, and the answer could print it in the feedback.
 */
export function withOwnUses<Given extends ReceiptAnswer>(given: Given, own: readonly ReceiptAnswer[]): Given {
  const others = own.filter(({ lesson, exercise }) => lesson === given.lesson && exercise !== given.exercise);
  return { uses: Object.fromEntries(others.map(({ exercise, answer }) => [exercise, answer])), ...given };
}

export function contentOf(found: ClassFile): Omit<HandedIn, "owner"> & { readonly heading: string } {
  const { file } = found;
  if ("problem" in found) return { file, heading: "", receipt: found.problem };
  const { bytes } = found;
  // Without its zero bytes, a receipt in an unreadable encoding is still recognized, and so reported.
  const start = bytes === null ? "" : decodeLossily(bytes.subarray(0, 1000)).replaceAll("\0", "");
  const other = { file, heading: start.split("\n", 1)[0]!, receipt: null };
  if (/\.(rar|7z|tar|t?gz|bz2|xz)$/i.test(file))
    return { ...other, receipt: "this archive is not a zip. Replace it with the receipt in it." };
  const hasReceiptName = /\.json$/i.test(file) && withoutReceiptName(file) !== file;
  // A student may have renamed the receipt, or taken saved work for one.
  if (!hasReceiptName && !/"format"\s*:\s*"lightcone-(receipt|saved-work)"/.test(start)) return other;
  if (bytes === null)
    return {
      ...other,
      receipt: `this file has more than ${mostFileBytes / 1e6} MB, but a receipt has only a few kB.`,
    };
  const receipt = receiptIn(bytes);
  const isEmpty = isReceipt(receipt) && answersIn(receipt).length === 0;
  return { ...other, receipt: isEmpty ? emptyReceipt : receipt };
}

export const emptyReceipt = "this receipt has no answers.";

export const notReceipt =
  "this file is not a receipt. The page of the assignment or exercise has a button that downloads one.";
