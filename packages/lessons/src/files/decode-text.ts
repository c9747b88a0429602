/** Turns the bytes of a file into text, whichever program saved it. */
import type { LessonProblem } from "../model/ir.ts";
import type { Loaded } from "../diagnostics/problem.ts";

/**
 * The text of a file in UTF-8 or UTF-16, without a byte order mark and with `\n` at the end of each line. Other encodings are a
 * problem: nothing in the file says which one it is, and a wrong guess would change letters without a word. So are letters that
 * another program has already changed in this way.
 */
export function decodeText(bytes: Uint8Array, file: string): Loaded<string> {
  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes).replace(/\r\n?/g, "\n");
  const lost = text.indexOf(replacement);
  if (lost >= 0) {
    const byte = encoding === "utf-8" ? foreignByte(bytes) : null;
    return problemAt(lost, byte === null ? lostCharacter : otherEncoding(byte));
  }
  const garbled = misread.exec(text);
  return garbled === null
    ? { ok: true, value: withSpaces(text) }
    : problemAt(garbled.index, restored(garbled[0]));

  function problemAt(place: number, words: Words): Loaded<never> {
    const before = text.slice(0, place).split("\n");
    const at = { line: before.length, column: before.at(-1)!.length + 1 };
    return { ok: false, problems: [{ file, ...at, ...words }] };
  }
}

/** The likeliest text of a file that `decodeText` refuses. It serves only to find more mistakes. */
export function guessText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  const isForeign = encoding === "utf-8" && text.includes(replacement) && foreignByte(bytes) !== null;
  return (isForeign ? Array.from(bytes, (byte) => windows1252[byte]).join("") : text).replace(/\r\n?/g, "\n");
}

/**
 * On some keyboards, a space directly after `#` or `-` becomes a no-break space, which looks the same. Markdown and YAML would not
 * see a heading, an item or a key there.
 */
const withSpaces = (text: string) =>
  text.replace(/^([ \t>]*(?:#{1,6}|[-*+>]|\d+[.)]|[a-zA-Z]+:))\u00A0/gm, "$1 ");

type Words = Pick<LessonProblem, "message" | "hint">;

/** Programs write this character in place of one that they cannot read. */
const replacement = "\uFFFD";

/** The encoding of a text file. UTF-16 shows in a byte order mark, or in the zero byte beside a Latin letter. */
export function encodingOf([first, second]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return "utf-16be";
  return "utf-8";
}

/** The first byte that is not UTF-8; null if all are, and the text itself contains the replacement. */
function foreignByte(bytes: Uint8Array): number | null {
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
  const place = new TextEncoder().encode(text.slice(0, text.indexOf(replacement))).length;
  const isWritten = bytes[place] === 0xef && bytes[place + 1] === 0xbf && bytes[place + 2] === 0xbd;
  return isWritten ? null : bytes[place]!;
}

const otherEncoding = (byte: number): Words => ({
  message: `this file is not in UTF-8; in Windows-1252, the character here would be \`${windows1252[byte]}\``,
  hint: "Save it as UTF-8: VS Code has `Save with Encoding`, and Notepad has `Encoding` in `Save As`.",
});

const lostCharacter: Words = {
  message: "a program could not read the character that was here, and wrote `\uFFFD`",
  hint: "Write the character again.",
};

/** The characters of Windows-1252 by their bytes. `TextDecoder` of Node 20 reads 80 to 9F as control characters instead. */
const windows1252 = [
  ...Array.from({ length: 0x80 }, (_, byte) => String.fromCharCode(byte)),
  ..."€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008DŽ\u008F\u0090‘’“”•–—˜™š›œ\u009DžŸ",
  ...Array.from({ length: 0x60 }, (_, place) => String.fromCharCode(0xa0 + place)),
];

/** What remains of `é`, `’` and similar characters if a program reads their UTF-8 as Windows-1252: `Ã©`, `â€™`. */
const misread = /â€[^\s\w]|[ÃÂ][\u0080-\u00BF]/;

function restored(garbled: string): Words {
  const bytes = Uint8Array.from([...garbled].map((letter) => windows1252.indexOf(letter)));
  const meant = new TextDecoder().decode(bytes);
  const hint = `Write \`${meant}\`. Other letters of the file may have changed too.`;
  return { message: `a program has changed the character here to \`${garbled}\``, hint };
}
