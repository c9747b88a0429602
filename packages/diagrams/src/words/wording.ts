/** The messages of scenes in one language. */
import {
  isEnglish,
  isolated,
  listedIn,
  sceneMessages,
  type Translation,
  type Translator,
  translator,
} from "@lightcone/base";

export type Wording = Translator<typeof sceneMessages>;

/** Our own words, without those that a course has replaced. They are only for display: moves are stored in `game/notation.ts`. */
export const english: Wording = translator(sceneMessages);

/** Writes the key and the values of a message in place of its text. Steps are compared in it, because solutions count them. */
export const unworded: Wording = Object.assign(
  (key: string, values: object = {}) => [key, ...Object.values(values)].join(" "),
  english,
);

export const wordingFor = (translation: Translation | undefined): Wording =>
  translation?.areas[sceneMessages.name] ? translator(sceneMessages, translation) : english;

export const isTranslated = (t: Wording): boolean => !isEnglish(t.mark().lang);

/** "A, B and C", or "7 nodes" if they are more than `most`. */
export const namesOrCount = (names: readonly string[], most: number, t: Wording): string =>
  names.length > most ? t("nodes", { count: names.length }) : listedIn(t.mark().lang, names.map(isolated));

/** Of several things with one name, the first has no number. */
export const numbered = (name: string, number: number, t: Wording): string =>
  number === 1 ? name : t("numbered", { name, number });
