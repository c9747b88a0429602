/** Turns bytes into text, in Node and in browsers. A byte order mark decides the encoding, and is not part of the text. */
import { getBOMEncoding, legacyHookDecode, TextDecoder } from "@exodus/bytes/encoding-browser.js";

export type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

/** A text, and the form in which its file was saved. */
export type Decoded = { readonly text: string; readonly encoding: Encoding; readonly hasMark: boolean };

/**
 * The text of a file in UTF-8, or in UTF-16 with a byte order mark. Null for any other file, including UTF-16 without the mark, which
 * is valid UTF-8 with zero bytes.
 */
export function decodeUnicode(bytes: Uint8Array): string | null {
  const text = decodeStrictly(bytes, getBOMEncoding(bytes) ?? "utf-8");
  return text === null || text.includes("\0") ? null : text;
}

/**
 * Reads a history or a table from another program. Excel writes Windows-1252, which has its own character for every byte, so
 * different bytes stay different. Null if the bytes contradict their byte order mark. The caller refuses binary files.
 * @param options.mayBeCut the file may end within a character, as the log of a killed program does
 */
export function decodeExport(bytes: Uint8Array, { mayBeCut = false } = {}): Decoded | null {
  const marked = getBOMEncoding(bytes);
  const encoding = marked ?? "utf-8";
  const text = decodeStrictly(bytes, encoding, mayBeCut);
  if (text !== null) return { text, encoding, hasMark: marked !== null };
  if (marked !== null) return null;
  return { text: legacyHookDecode(bytes, "windows-1252"), encoding: "windows-1252", hasMark: false };
}

/** Replaces invalid bytes with U+FFFD. Use it only to recognize or compare a file, or if `decodeUnicode` also reads the file. */
export const decodeLossily = (bytes: Uint8Array): string => legacyHookDecode(bytes);

function decodeStrictly(bytes: Uint8Array, encoding: Encoding, mayBeCut = false): string | null {
  const decoder = new TextDecoder(encoding, { fatal: true });
  let text: string | null = null;
  try {
    text = decoder.decode(bytes, { stream: true });
    return text + decoder.decode();
  } catch {
    return mayBeCut && text !== null ? `${text}\uFFFD` : null;
  }
}
