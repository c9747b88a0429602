/** Reads the text of a file that an author has written, or says where it cannot be read. */
import { type Loaded, locateOffset } from "../diagnostics/problem.ts";
import type { LessonProblem } from "../model/ir.ts";
import { decodeLossily, decodeUnicode } from "./encodings.ts";

/** Like `decodeFile`, for a file that people type. It must not have lost a character. */
export function decodeText(bytes: Uint8Array, file: string): Loaded<string> {
  const text = decodeFile(bytes, file);
  if (!text.ok) return text;
  // An editor leaves U+FFFD behind if it opens a file in the wrong encoding, and then saves it.
  if (text.value.includes("\uFFFD")) return refuseFile(file, text.value, lostCharacter);
  return { ok: true, value: withSpaces(text.value) };
}

/** The text of a file, with `\n` at the end of each line. */
export function decodeFile(bytes: Uint8Array, file: string): Loaded<string> {
  const text = decodeUnicode(bytes);
  if (text === null) return refuseFile(file, decodeLossily(bytes), otherEncoding);
  return { ok: true, value: text.replace(/\r\n?/g, "\n") };
}

/**
 * On some keyboards, a space directly after `#` or `-` becomes a no-break space, which looks the same. Markdown and YAML would not
 * see a heading, an item or a key there.
 */
export const withSpaces = (text: string): string =>
  text.replace(/^([ \t>]*(?:#{1,6}|[-*+>]|\d+[.)]|[a-zA-Z]+:))\u00A0/gm, "$1 ");

type Words = Pick<LessonProblem, "message" | "hint">;

const otherEncoding: Words = {
  message: "this file is not in UTF-8",
  hint: "Save it as UTF-8: in VS Code, use `Reopen with Encoding` and then `Save with Encoding`; Notepad has `Encoding` in `Save As`.",
};

const lostCharacter: Words = {
  message: "a program could not read the character that was here, and wrote `\uFFFD`",
  hint: "Write the character again.",
};

/** Reports a problem at the first unreadable character. */
function refuseFile(file: string, text: string, words: Words): Loaded<never> {
  const normal = text.replace(/\r\n?/g, "\n");
  const at = locateOffset(normal, normal.search(/[\0\uFFFD]/));
  return { ok: false, problems: [{ file, ...at, ...words }] };
}
