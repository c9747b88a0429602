import { readFile, stat } from "node:fs/promises";
import { resolve } from "node:path";
import { answerInFile, mostAnswerBytes } from "@lightcone/notebook/exercises";
import { encodingOf } from "@lightcone/lessons/load";
import { explain } from "../histories/input.ts";

/** The answer to a lab in a file, or an error message. */
export async function readAnswer(
  file: string,
  cwd: string,
  lab: string,
): Promise<{ readonly answer: string } | string> {
  const path = resolve(cwd, file);
  try {
    const found = await stat(path);
    if (!found.isFile() || found.size > mostAnswerBytes)
      return `${file} is ${found.isFile() ? "too large for an answer" : "not a file"}. Name your TypeScript file.`;
    const bytes = await readFile(path);
    return answerInFile(file, new TextDecoder(encodingOf(bytes)).decode(bytes), lab);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT")
      return `${file} cannot be read: ${explain(error)}.`;
    return `There is no file ${file}. To begin the lab, write \`lightcone lab new ${lab} FILE\`.`;
  }
}
