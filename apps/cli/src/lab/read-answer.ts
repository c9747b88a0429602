import { readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import type { LabAnswer } from "@lightcone/authoring/labs";
import type { Lab } from "@lightcone/mdx";
import { decodeUnicode } from "@lightcone/mdx/encodings";
import { readAnswerFile, labAnswer, mostAnswerBytes } from "@lightcone/cells/exercises";
import { readOwnFiles } from "@lightcone/cells/labs";
import { explain } from "../histories/input.ts";
import { labCommand } from "./context.ts";

/** A file exists, but cannot be part of an answer. The message is for the student. */
class Unreadable extends Error {}

/** The name by which a student knows a file of the answer or a supplied file. `file` is the answer's main file. */
export const nameOfFile = (id: string, file: string): string =>
  id === labAnswer ? file : join(dirname(file), id).replaceAll(sep, "/");

/** The code in a file, which may be a receipt of this lab; or an error message. */
export function readMainFile(
  file: string,
  cwd: string,
  lab: string,
): { readonly answer: string; readonly isReceipt: boolean } | string {
  return orMessage(() => {
    const text = textOf(file, cwd);
    if (text === null)
      return `There is no file ${file}. To begin the lab, write \`${labCommand} new ${lab} FILE\`.`;
    const found = readAnswerFile(file, text, lab);
    return typeof found === "string" ? found : { ...found, isReceipt: found.answer !== text };
  });
}

/**
 * The answer to a lab in a file and in those that it imports, or an error message. A receipt has no further files.
 * @param onPath Called before each attempt to read a file, whether it exists or not.
 */
export function readAnswer(
  file: string,
  cwd: string,
  lab: Lab,
  onPath: (path: string) => void,
): LabAnswer | string {
  onPath(resolve(cwd, file));
  const main = readMainFile(file, cwd, lab.name);
  if (typeof main === "string") return main;
  const { answer, isReceipt } = main;
  if (isReceipt) return { answer };
  function read(id: string) {
    const name = nameOfFile(id, file);
    onPath(resolve(cwd, name));
    return textOf(name, cwd);
  }
  return orMessage(() => ({ answer, own: readOwnFiles(lab.tests, `./${basename(file)}`, answer, read) }));
}

function orMessage<Value>(read: () => Value): Value | string {
  try {
    return read();
  } catch (error) {
    if (error instanceof Unreadable) return error.message;
    throw error;
  }
}

/** Null if there is no such file. */
function textOf(name: string, cwd: string): string | null {
  const path = resolve(cwd, name);
  let reason: string;
  try {
    const found = statSync(path);
    if (found.isFile() && found.size <= mostAnswerBytes) {
      const text = decodeUnicode(readFileSync(path));
      if (text !== null) return text.replace(/\r\n?/g, "\n");
      reason = "is not text in UTF-8. Save your TypeScript file as UTF-8.";
    } else
      reason = `is ${found.isFile() ? "too large for an answer" : "not a file"}. Name your TypeScript file.`;
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "")) return null;
    reason = `cannot be read: ${explain(error)}.`;
  }
  throw new Unreadable(`${name} ${reason}`);
}
