import { toLabSlug } from "./lab.ts";
import { receiptFormat, type Receipt } from "./receipt.ts";
import { renameImports } from "../former-names.ts";

/** An answer to a lab normally has some 20 kB. This limit keeps its receipt below that of `grade`. */
export const mostAnswerBytes = 500_000;

/** The answer to a lab in the text of a file, which is the code itself or the receipt that was handed in; or an error message. */
export function readAnswerFile(
  name: string,
  text: string,
  lab: string,
): { readonly answer: string } | string {
  if (text.trim() === "") return `${name} is empty. Save your code in it first.`;
  if (!/^\s*\{\s*"/.test(text)) return { answer: renameImports(text.replace(/\r\n?/g, "\n")) };
  try {
    const { format, lesson, answer } = JSON.parse(text) as Partial<Receipt>;
    if (format === receiptFormat && lesson === toLabSlug(lab) && typeof answer === "string")
      return { answer: renameImports(answer) };
  } catch {
    // The message below also fits an incomplete file.
  }
  return `${name} is neither code nor a receipt of this lab. Choose your TypeScript file.`;
}
