/** Texts as UTF-8, and the percent signs with which URLs write it. */
declare const TextEncoder: new () => { encode(text: string): Uint8Array<ArrayBuffer> };

/** UTF-8 cannot hold half of a surrogate pair. */
export const wellFormed = (value: unknown): string => String(value).replace(/\p{Surrogate}/gu, "\ufffd");

export const bytesOf = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);

export const byteLengthOf = (text: string): number => (/[^ -~]/.test(text) ? bytesOf(text) : text).length;

const codeOf = (byte: number) => `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;

export const textOfBytes = (bytes: Uint8Array): string => percentDecoded(Array.from(bytes, codeOf).join(""));

/** `unsafe` has the flags g and u, and matches one character. */
export const percentEncoded = (text: string, unsafe: RegExp): string =>
  text.replace(unsafe, (sign) =>
    sign > "~" ? encodeURIComponent(wellFormed(sign)) : codeOf(sign.charCodeAt(0)),
  );

/** The first byte of a character, and the bytes that continue it. */
const character =
  /%[cd][\da-f]%[89ab][\da-f]|%e[\da-f](?:%[89ab][\da-f]){1,2}|%f[0-4](?:%[89ab][\da-f]){1,3}|%[\da-f]{2}/gi;

/** A percent sign without a code stays, and an invalid character is replaced. */
export const percentDecoded = (text: string): string =>
  text.replace(character, (codes) => {
    try {
      return decodeURIComponent(codes);
    } catch {
      return "\ufffd";
    }
  });
