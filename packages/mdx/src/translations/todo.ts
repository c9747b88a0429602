/**
 * Finds what a translator has left to do. An untranslated text begins with a marker. Comparing it with the English one would not do:
 * some words are the same in two languages, and a release may reword the English.
 */
import { counted, groupDigits, isEnglish, listed } from "@lightcone/base";
import type { CourseFolder } from "../files/course-folder.ts";
import { readText } from "../files/course-texts.ts";
import { textsOf } from "../model/contents.ts";
import { asWarning } from "../diagnostics/problem.ts";
import type { Course, LessonProblem } from "../model/ir.ts";
import { appliesTo, englishMessages, formsOf, missingKeys, type OwnTranslations } from "./catalog.ts";
import { type Entry, parseMessages } from "./parse-messages.ts";

export const translationsFile = "translations.json";
export const todoFile = "translations.todo.json";

/** Courses keep this in their files, so it is permanent. */
export const todoMarker = "TODO:";

export type Files = Pick<CourseFolder, "nameOf" | "read">;

/** A program that translates the file may give the marker the punctuation of its language. */
export const isMarked = ({ message }: Entry): boolean =>
  formsOf(message).some((form) => /^\s*TODO\s*[:：]/.test(form));

function isUntouched({ key, message }: Entry): boolean {
  const written = formsOf(englishMessages.get(key)!).map((form) => `${todoMarker} ${form}`);
  return formsOf(message).every((form) => written.includes(form));
}

export const usedLanguages = (course: Course): string[] => [
  ...new Set([course, ...textsOf(course)].flatMap(({ language }) => language ?? [])),
];

export type IncompleteLanguage = {
  readonly language: string;
  readonly missing: readonly string[];
  /** The missing keys that `translations.json` does not even have with the marker. */
  readonly absent: ReadonlySet<string>;
};

export function incompleteLanguages(
  course: Course,
  own: OwnTranslations,
  entries: readonly Entry[],
): IncompleteLanguage[] {
  return usedLanguages(course)
    .filter((language) => !isEnglish(language))
    .map((language) => {
      const missing = missingKeys(language, own);
      const present = new Set(entries.filter(({ tag }) => appliesTo(tag, language)).map(({ key }) => key));
      return { language, missing, absent: new Set(missing.filter((key) => !present.has(key))) };
    })
    .filter(({ missing }) => missing.length > 0);
}

export const describeMissing = ({ language, missing }: IncompleteLanguage): string =>
  missing.length === englishMessages.size
    ? `\`${language}\` has no translated messages in ${translationsFile}, so Lightcone's buttons and captions stay English`
    : `\`${language}\` lacks ${groupDigits(missing.length)} of ${counted(englishMessages.size, "message")}, so some texts stay English`;

/** Warns of messages that were probably translated, but have kept their marker. */
export function forgottenMarkers(entries: readonly Entry[], file: string): LessonProblem[] {
  const changed = entries.filter((entry) => isMarked(entry) && !isUntouched(entry));
  const [first] = changed;
  if (first === undefined) return [];
  const lines = [...new Set(changed.map(({ at }) => at.line))];
  const place = `${lines.length === 1 ? "line" : "lines"} ${listed(lines)}`;
  const message = `\`${todoMarker}\` keeps ${counted(changed.length, "changed message")} out of use, in ${place}`;
  const hint = `Remove \`${todoMarker}\` from each text and plural form that you have translated.`;
  return [asWarning({ file, ...first.at, message, hint })];
}

/** Warns if the file to translate may have work that is not among the `entries` of `translations.json`. Such a file must be kept. */
export async function unusedWork(folder: Files, entries: readonly Entry[]): Promise<LessonProblem[]> {
  const file = folder.nameOf(todoFile);
  const text = await readText(folder, todoFile);
  if (!text.ok) return text.problems.map(asWarning);
  if (text.value === null || text.value.trim() === "") return [];
  const todo = parseMessages(text.value, file);
  const identify = ({ tag, key, message }: Entry) =>
    JSON.stringify([tag.split("-")[0], key, formsOf(message).sort()]);
  const moved = new Set(entries.map(identify));
  const unused = todo.entries.filter((entry) => !isUntouched(entry) && !moved.has(identify(entry)));
  const [first] = unused;
  const mistakes = [...todo.problems, ...todo.warnings];
  if (first === undefined) return mistakes.map(asWarning);
  const message = `this file has ${counted(unused.length, "changed message")} that the course does not use, beginning with \`${first.key}\``;
  const hint = `To use your translations, ${await howToUse(folder)}. If you no longer need this file, delete it.`;
  return [{ file, ...first.at, message, hint }, ...mistakes].map(asWarning);
}

/** Renaming must never replace earlier translations. */
export async function howToUse(folder: Files): Promise<string> {
  const action =
    (await folder.read(translationsFile)) === null ? "rename the file to" : "move their lines into";
  return `${action} ${folder.nameOf(translationsFile)}`;
}
