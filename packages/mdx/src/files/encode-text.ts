import { windows1252fromString } from "@exodus/bytes/single-byte.js";
import { utf16fromStringLoose } from "@exodus/bytes/utf16.js";
import type { Decoded, Encoding } from "./encodings.ts";

const encoders: Record<Encoding, (text: string) => Uint8Array> = {
  "utf-8": (text) => new TextEncoder().encode(text),
  "utf-16le": (text) => utf16fromStringLoose(text, "uint8-le"),
  "utf-16be": (text) => utf16fromStringLoose(text, "uint8-be"),
  "windows-1252": windows1252fromString,
};

/**
 * The bytes of a text, in the form of a file that was decoded.
 * @throws {TypeError} if that is Windows-1252, and lacks a character of the text.
 */
export const encodeText = (text: string, { encoding, hasMark }: Omit<Decoded, "text">): Buffer =>
  Buffer.from(encoders[encoding](hasMark ? `\uFEFF${text}` : text));
