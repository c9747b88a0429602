/** Finds the phrase of an English text that other code composes from messages. */
import { isRecord, type Phrase } from "@lightcone/base";
import { english, type Wording } from "./wording.ts";

/** `t` writes English, and remembers how. `phraseOf` leaves a text as it is unless `t` has written it. */
export function phrasing(): { readonly t: Wording; phraseOf(this: void, text: string): string | Phrase } {
  const written = new Map<string, Phrase>();
  const phraseOf = (text: string) => written.get(text) ?? text;
  function stored(value: unknown): unknown {
    if (Array.isArray(value)) return value.map(stored);
    if (isRecord(value)) return value["grouped"];
    return typeof value === "string" ? phraseOf(value) : value;
  }
  function write(key: string, values: object = {}): string {
    const text = (english as (key: string, values: object) => string)(key, values);
    const entries = Object.entries(values).map(([name, value]) => [name, stored(value)]);
    written.set(text, { ...Object.fromEntries(entries), key });
    return text;
  }
  return { t: Object.assign(write, english), phraseOf };
}
