/** Fills in messages. Code imports the English ones of its area, and gets any others as data. */
import { isolated } from "./isolated.ts";
import {
  type DateFormat,
  dateIn,
  durationIn,
  isEnglish,
  listPartsIn,
  numberIn,
  type PluralForm,
  pluralFormIn,
} from "./locale.ts";
import { asMissing, inOneLanguage, isFallback, isWritingEnglish } from "./one-language.ts";

/** Plain text with placeholders such as `{name}`, or one such text for each plural form of the value `count`. */
export type Message =
  | string
  | ({ readonly [Form in PluralForm]?: string | undefined } & { readonly other: string });

type Messages = Readonly<Record<string, Message>>;

/** A part of the catalog. Courses use its name, keys and placeholders, so a released key is never given another meaning. */
export type Area = {
  readonly name: string;
  /** Whether its messages become parts of one another. Its sentences are written in `inOneLanguage`, and marked by `languageMarkOf`. */
  readonly isComposed?: boolean;
  readonly english: Messages;
};

/** A language, and the messages that replace the English ones, by their areas. Without a translation, everything is English. */
export type Translation = {
  readonly lang: string;
  readonly dir: "ltr" | "rtl";
  readonly areas: Readonly<Record<string, Messages>>;
};

/** `grouped` is an integer with separators between its thousands. */
type Count = number | { readonly grouped: number };

/** A list is joined with "and". `Other` values, such as elements, stay as they are. */
type Value<Other> =
  | string
  | Count
  | Other
  | readonly (string | Other)[]
  | { readonly or: readonly (string | Other)[] }
  | { readonly timeMs: number; readonly format: DateFormat };

type NamesIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;
type Placeholders<Of> = Of extends string ? NamesIn<Of> : "count" | NamesIn<Of[keyof Of]>;

/** The values of a message, if it has placeholders. */
export type MessageArguments<Of, Other = never> = [Placeholders<Of>] extends [never]
  ? []
  : [values: { readonly [Name in Placeholders<Of>]: Name extends "count" ? Count : Value<Other> }];

export type Translator<Of extends Area> = {
  <Key extends keyof Of["english"]>(key: Key, ...values: MessageArguments<Of["english"][Key]>): string;
  /** The message in pieces, for values that are not text. */
  parts<Other>(key: keyof Of["english"], values?: Readonly<Record<string, unknown>>): (string | Other)[];
  /** The language of a message. Without a key, it is that of the area, which is English until one message is translated. */
  mark(key?: keyof Of["english"]): Pick<Translation, "lang" | "dir">;
  /** Whether a message is English although the language is another one. Without a key, it is whether any message is. */
  isMissing(key?: keyof Of["english"]): boolean;
};

const englishMark = { lang: "en", dir: "ltr" } as const;

export function translator<Of extends Area>(
  { name, english, isComposed = false }: Of,
  translation?: Translation,
): Translator<Of> {
  const own = translation?.areas[name];
  const isForeign = translation !== undefined && !isEnglish(translation.lang);
  let hasGaps: boolean | undefined;
  function isMissing(key?: string): boolean {
    if (key === undefined) return (hasGaps ??= Object.keys(english).some(isMissing));
    return isForeign && own?.[key] === undefined;
  }

  const hasOwn = (key?: string) =>
    own !== undefined && (key === undefined || key in own) && !(isForeign && isWritingEnglish());

  const mark = (key?: string) =>
    hasOwn(key) ? { lang: translation!.lang, dir: translation!.dir } : englishMark;

  // The values follow the language of the message, so an English one never gets a German list or decimal comma.
  function parts(key: string, values: Readonly<Record<string, Value<never>>> = {}) {
    const { lang } = mark(key);
    const form = formOf(hasOwn(key) ? own![key]! : english[key]!, lang, values["count"] as Count);
    function filled(name: string) {
      const given = values[name]!;
      const local = name === "time" && typeof given === "string" ? durationIn(lang, given) : given;
      // Sentences about runs contain names and quotations of any direction.
      return written(isComposed ? isolatedValue(local) : local, lang);
    }
    return (isMissing(key) ? asMissing(form, translation!.lang) : form)
      .split(/\{(\w+)\}/)
      .flatMap((piece, place) => (place % 2 === 0 ? piece : filled(piece)))
      .filter((piece) => piece !== "");
  }

  function text(key: string, values?: Readonly<Record<string, Value<never>>>) {
    // One message alone is a sentence too, which `languageMarkOf` must know.
    if (isComposed && isMissing(key)) return inOneLanguage(() => parts(key, values).join(""));
    return parts(key, values).join("");
  }

  return Object.assign(text, { parts, mark, isMissing }) as unknown as Translator<Of>;
}

/** The language of a text from `inOneLanguage` or from a composed area. It is empty if all texts of the area have the same one. */
export function languageMarkOf(
  t: { mark(): Pick<Translation, "lang" | "dir">; isMissing(): boolean },
  text: string,
): Partial<Pick<Translation, "lang" | "dir">> {
  const usual = t.mark();
  if (isEnglish(usual.lang)) return {};
  if (isFallback(text, usual.lang)) return englishMark;
  return t.isMissing() ? usual : {};
}

function formOf(message: Message, lang: string, count: Count): string {
  if (typeof message === "string") return message;
  return message[pluralFormIn(lang, typeof count === "number" ? count : count.grouped)] ?? message.other;
}

function isolatedValue(value: Value<never>): Value<never> {
  if (Array.isArray(value)) return value.map((item) => (typeof item === "string" ? isolated(item) : item));
  return typeof value === "string" ? isolated(value) : value;
}

function written(value: Value<never>, lang: string): unknown {
  if (typeof value === "number") return numberIn(lang, value, false);
  if (typeof value !== "object") return value;
  if ("grouped" in value) return numberIn(lang, value.grouped, true);
  if ("timeMs" in value) return dateIn(lang, value.timeMs, value.format);
  if ("or" in value) return listPartsIn(lang, value.or, "or");
  return Array.isArray(value) ? listPartsIn(lang, value, "and") : value;
}

/** The part of a translation that a page or a sandbox needs. */
export const withAreas = (translation: Translation, wanted: readonly Area[]): Translation => ({
  ...translation,
  areas: Object.fromEntries(
    Object.entries(translation.areas).filter(([name]) => wanted.some((area) => area.name === name)),
  ),
});
