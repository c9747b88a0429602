/** Recognizes our sentences in the recordings of other releases. Only `wording.ts` may use it. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { builtFile } from "../built/built.ts";

let code: string | undefined;

/** Whether Lightcone's code contains three consecutive words of a text. Otherwise the text is not one of its sentences. */
export function quotesLibrary(text: string): boolean {
  const library = (code ??= readBuild());
  return [...text.matchAll(/\b(?=([a-z]+ [a-z]+ [a-z]+))/gi)].some(([, words]) => library.includes(words!));
}

const isWord = (token: string) => /^[a-z]+$/.test(token);

/** Whether Lightcone's code may have written these tokens side by side. It can insert a number or a name anywhere. */
export function isLibraryPair(first: string | undefined, second: string | undefined): boolean {
  if (first === undefined || second === undefined) return false;
  return (
    !isWord(first) ||
    !isWord(second) ||
    new RegExp(`\\b${first}[ ,;:(]+${second}\\b`).test((code ??= readBuild()))
  );
}

function readBuild(): string {
  const folder = dirname(builtFile("library"));
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".mjs"))
    .map((name) => readFileSync(join(folder, name), "utf8"))
    .join("\n");
}
