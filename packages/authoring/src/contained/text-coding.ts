/** UTF-8 for a realm that has only the language. `escape` and `unescape` treat each character of a text as a byte. */

export class TextEncoder {
  readonly encoding = "utf-8";

  encode(text: unknown = ""): Uint8Array {
    const bytes = unescape(encodeURIComponent(String(text).replace(/\p{Surrogate}/gu, "\uFFFD")));
    return Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));
  }

  encodeInto(text: string, target: Uint8Array) {
    const counts = { read: 0, written: 0 };
    for (const character of text) {
      const bytes = this.encode(character);
      if (counts.written + bytes.length > target.length) break;
      target.set(bytes, counts.written);
      counts.read += character.length;
      counts.written += bytes.length;
    }
    return counts;
  }
}

/** A character of two, three or four bytes, as far as it is valid; or a stray byte. */
const sequence = new RegExp(
  [
    "[\xc2-\xdf][\x80-\xbf]",
    "(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]?",
    "(?:\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf]{0,2}",
    "[\x80-\xff]",
  ].join("|"),
  "g",
);

export class TextDecoder {
  readonly encoding = "utf-8";
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  #unfinished = "";
  #isAtStart = true;

  constructor(_encoding?: string, { fatal = false, ignoreBOM = false } = {}) {
    this.fatal = fatal;
    this.ignoreBOM = ignoreBOM;
  }

  decode(input: ArrayBuffer | ArrayBufferView = new Uint8Array(), { stream = false } = {}): string {
    const given = ArrayBuffer.isView(input)
      ? new Uint8Array(input.buffer, input.byteOffset, input.byteLength)
      : new Uint8Array(input);
    const bytes = this.#unfinished + Array.from(given, (byte) => String.fromCharCode(byte)).join("");
    this.#unfinished = "";
    const text = bytes.replace(sequence, (part, offset: number) => {
      try {
        return decodeURIComponent(escape(part));
      } catch {
        if (stream && offset + part.length === bytes.length) {
          this.#unfinished = part;
          return "";
        }
        if (this.fatal) throw new TypeError("These bytes are not valid UTF-8.");
        return "\uFFFD";
      }
    });
    const dropsMark = this.#isAtStart && !this.ignoreBOM;
    this.#isAtStart = !stream || (this.#isAtStart && text === "");
    return dropsMark ? text.replace(/^\uFEFF/, "") : text;
  }
}
