/** An answer that has passed in the page may use these globals. Node's own would lead it out of its realm. */
// @ts-expect-error The package has no types.
import { deserialize, serialize } from "@ungap/structured-clone";

class TextEncoder {
  encode(text = ""): Uint8Array {
    const bytes = unescape(encodeURIComponent(text.replace(/\p{Surrogate}/gu, "\uFFFD")));
    return Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));
  }
}

/** Reads only valid UTF-8. */
class TextDecoder {
  decode(bytes: Uint8Array = new Uint8Array()): string {
    const escaped = Array.from(new Uint8Array(bytes), (byte) => `%${byte.toString(16).padStart(2, "0")}`);
    return decodeURIComponent(escaped.join(""));
  }
}

export const webGlobals = {
  self: globalThis,
  structuredClone: (value: unknown): unknown => deserialize(serialize(value)),
  TextEncoder,
  TextDecoder,
};
