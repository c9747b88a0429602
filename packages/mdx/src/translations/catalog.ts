/** All messages in all languages. No code in the browser may import this. */
import {
  type Area,
  directionOf,
  isEnglish,
  type Message,
  type Translation,
  withAreas,
  answerMessages,
  assignmentMessages,
  backupMessages,
  cellMessages,
  drillMessages,
  editingMessages,
  embedMessages,
  examMessages,
  exerciseMessages,
  failureMessages,
  feedbackMessages,
  figureMessages,
  gameMessages,
  labMessages,
  navigationMessages,
  offlineMessages,
  playerMessages,
  questionMessages,
  receiptMessages,
  restoreMessages,
  reviewMessages,
  sceneMessages,
  shortcutMessages,
  siteMessages,
  slideMessages,
  textMessages,
  verdictMessages,
  versionMessages,
  workMessages,
} from "@lightcone/base";
import german from "./de.json" with { type: "json" };
import spanish from "./es.json" with { type: "json" };

export const catalog = [
  answerMessages,
  assignmentMessages,
  backupMessages,
  cellMessages,
  drillMessages,
  editingMessages,
  embedMessages,
  examMessages,
  exerciseMessages,
  failureMessages,
  feedbackMessages,
  figureMessages,
  gameMessages,
  labMessages,
  navigationMessages,
  offlineMessages,
  playerMessages,
  questionMessages,
  receiptMessages,
  restoreMessages,
  reviewMessages,
  sceneMessages,
  shortcutMessages,
  siteMessages,
  slideMessages,
  textMessages,
  verdictMessages,
  versionMessages,
  workMessages,
];

/** No code in the browser uses these areas, so pages do not contain them. */
const serverAreas: readonly Area[] = [
  answerMessages,
  examMessages,
  feedbackMessages,
  offlineMessages,
  siteMessages,
  textMessages,
];

/** Messages by their full keys, such as "question.check". */
type Messages = Readonly<Record<string, Message>>;

/** The translations that come with Lightcone. A language model wrote them. */
const shipped: Readonly<Record<string, Messages>> = { ...german, ...spanish };

/** The English messages by their full keys. */
export const englishMessages: ReadonlyMap<string, Message> = new Map(
  catalog.flatMap(({ name, english }: Area) =>
    Object.entries(english).map(([key, message]) => [`${name}.${key}`, message] as const),
  ),
);

export function splitKey(fullKey: string): [area: string, key: string] {
  const [area = "", ...rest] = fullKey.split(".");
  return [area, rest.join(".")];
}

export function byArea(messages: Messages): Translation["areas"] {
  const areas: Record<string, Record<string, Message>> = {};
  for (const [fullKey, message] of Object.entries(messages)) {
    const [area, key] = splitKey(fullKey);
    (areas[area] ??= {})[key] = message;
  }
  return areas;
}

/** The messages of a course, by their language tags. */
export type OwnTranslations = Readonly<Record<string, Translation["areas"]>>;

/** Whether the messages for one tag, such as "de", apply to another, such as "de-CH". */
export const appliesTo = (general: string, tag: string): boolean =>
  `${tag}-`.toLowerCase().startsWith(`${general}-`.toLowerCase());

/** A course's messages replace ours, and those for a longer tag replace those for a shorter one. */
function mergedAreas(lang: string, own: OwnTranslations) {
  const ours = byArea(Object.entries(shipped).find(([tag]) => appliesTo(tag, lang))?.[1] ?? {});
  const tags = Object.keys(own)
    .filter((tag) => appliesTo(tag, lang))
    .sort((a, b) => a.length - b.length);
  return catalog.map((area: Area) => ({
    ...area,
    messages: Object.assign({}, ours[area.name], ...tags.map((tag) => own[tag]![area.name])),
  }));
}

/** The full keys of the messages that a language lacks. */
export function missingKeys(lang: string, own: OwnTranslations): string[] {
  return mergedAreas(lang, own).flatMap(({ name, english, messages }) =>
    Object.keys(english).flatMap((key) => (key in messages ? [] : `${name}.${key}`)),
  );
}

/** Undefined for our own English. */
export function translationFor(lang = "en", own: OwnTranslations = {}): Translation | undefined {
  const merged = mergedAreas(lang, own);
  const begun = merged.filter(({ messages }) => Object.keys(messages).length > 0);
  // A sentence may take its parts from all composed areas, so they get their language together.
  const hasComposed = !isEnglish(lang) && begun.some(({ isComposed }) => isComposed);
  const areas = merged
    .filter((area) => begun.includes(area) || (area.isComposed && hasComposed))
    .map(({ name, messages }) => [name, messages]);
  if (isEnglish(lang) && areas.length === 0) return undefined;
  return { lang, dir: directionOf(lang), areas: Object.fromEntries(areas) };
}

/** The part of a translation that goes into a page. */
export const forBrowser = (translation: Translation | undefined): Translation | undefined =>
  translation &&
  withAreas(
    translation,
    catalog.filter((area) => !serverAreas.includes(area)),
  );

export const pluralForms: readonly string[] = ["zero", "one", "two", "few", "many", "other"];

export const formsOf = (message: Message): string[] =>
  typeof message === "string" ? [message] : Object.values(message).filter((form) => form !== undefined);

/** Everything in braces, and any brace without a partner. */
export const placeholdersIn = (message: Message): string[] => [
  ...new Set(formsOf(message).flatMap((form) => form.match(/\{[^{}]*\}|[{}]/g) ?? [])),
];

/** The placeholders that a translation of an English message may use. */
export const placeholdersFor = (english: Message): string[] => [
  ...new Set([...placeholdersIn(english), ...(typeof english === "string" ? [] : ["{count}"])]),
];
