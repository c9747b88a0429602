/** Messages of scenes as data. A run is recorded once, in English, and its phrases are worded in the language of each page. */
import { withoutIsolates } from "./isolated.ts";
import { isEnglish } from "./locale.ts";
import { sceneMessages } from "./messages/scene.ts";
import { asMissing, inOneLanguage } from "./one-language.ts";
import { isRecord } from "./objects.ts";
import { type Message, type Translator, translator } from "./translator.ts";

type PhraseValue = string | number | Phrase | readonly (string | Phrase)[];

/** The key of a message of the area `scene`, and the values of its placeholders. */
export type Phrase = { readonly key: string; readonly [placeholder: string]: PhraseValue };

/** An English text that Lightcone wrote, and the same as a phrase. */
export type Phrased = { readonly text: string; readonly phrase: Phrase };

type Messages = typeof sceneMessages.english;
type Wording = Translator<typeof sceneMessages>;

export const phrase = (key: keyof Messages, values: Readonly<Record<string, PhraseValue>> = {}): Phrase => ({
  key,
  ...values,
});

/** Several items with semicolons between them. */
export const inSeries = ([first = "", ...rest]: readonly (string | Phrase)[]): string | Phrase =>
  rest.length === 0 ? first : phrase("series", { first, rest: inSeries(rest) });

const MOST_NESTED = 24;

/** Whether data from a cell has a known key, and a fitting value for each of its placeholders. */
export function isPhrase(data: unknown, depth = 0): data is Phrase {
  if (!isRecord(data) || depth > MOST_NESTED) return false;
  const { key } = data;
  if (typeof key !== "string" || !Object.hasOwn(sceneMessages.english, key)) return false;
  const isItem = (value: unknown) => typeof value === "string" || isPhrase(value, depth + 1);
  return placeholdersOf(key).every((name) => {
    const value = data[name];
    if (Number.isFinite(value)) return true;
    return name !== "count" && (Array.isArray(value) ? value.every(isItem) : isItem(value));
  });
}

function placeholdersOf(key: string): string[] {
  const message: Message = sceneMessages.english[key as keyof Messages];
  const forms = typeof message === "string" ? message : `{count} ${message.other}`;
  return [...new Set(forms.match(/(?<=\{)\w+(?=\})/g))];
}

/** In English, these placeholders give a name such as "bank" an article. "Ann", "A" and "api1" take none. */
const NOUNS = ["actor", "sender", "peer", "peers"];
const withArticle = (name: string) => (/^\p{Ll}\D*$/u.test(name) ? `the ${name}` : name);

/** The text that is recorded beside a phrase. */
export const recordedText = (given: Phrase): string =>
  withoutIsolates(phraseText(given, translator(sceneMessages)));

/** @param shown prepares each text among the values for display */
export function phraseText(given: Phrase, t: Wording, shown = (text: string) => text): string {
  const key = given.key as keyof Messages;
  const hasArticles = isEnglish(t.mark(key).lang);
  function written(name: string, value: PhraseValue): unknown {
    if (typeof value === "number") return Number.isInteger(value) ? { grouped: value } : value;
    if (Array.isArray(value)) return value.map((item) => written(name, item));
    if (typeof value !== "string") return phraseText(value as Phrase, t, shown);
    return hasArticles && NOUNS.includes(name) ? withArticle(shown(value)) : shown(value);
  }
  const values = placeholdersOf(key).map((name) => [name, written(name, given[name]!)]);
  const text = (t as (key: string, values: object) => string)(key, Object.fromEntries(values));
  const sentence = text.replace(quotedPeriod, "$1");
  return hasArticles && "actor" in given ? sentence.replace(/^the /, "The ") : sentence;
}

/** A quotation that ends with a period also ends the sentence. */
const quotedPeriod = /(\.\p{Cf}*[”“»])\.$/u;

/** Marks a text as English for `languageMarkOf`, and makes the sentence that quotes it English too. */
export const asEnglish = (text: string, t: Wording): string =>
  isEnglish(t.mark().lang) ? text : inOneLanguage(() => asMissing(text, t.mark().lang));
