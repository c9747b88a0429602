/** Finds the phrase of an English text that other code composes from messages. */
import { decodedPaths, isRecord, type Phrase, withoutIsolates } from "@lightcone/base";
import { english, type Wording } from "./wording.ts";

/** The form in which a text is recorded. It is the same before and after `readable`. */
const plain = (text: string) => decodedPaths(withoutIsolates(text));

/** `t` writes English, and remembers how. `phraseOf` returns a text unless `t` has written it. */
export function phrasing(): { readonly t: Wording; phraseOf(this: void, text: string): string | Phrase } {
  const written = new Map<string, Phrase>();
  const phraseOf = (text: string) => written.get(plain(text)) ?? plain(text);
  function stored(value: unknown): unknown {
    if (Array.isArray(value)) return value.map(stored);
    if (isRecord(value)) return value["grouped"];
    return typeof value === "string" ? phraseOf(value) : value;
  }
  function write(key: string, values: object = {}): string {
    const text = (english as (key: string, values: object) => string)(key, values);
    const entries = Object.entries(values).map(([name, value]) => [name, stored(value)]);
    written.set(plain(text), { ...Object.fromEntries(entries), key });
    return text;
  }
  return { t: Object.assign(write, english), phraseOf };
}
