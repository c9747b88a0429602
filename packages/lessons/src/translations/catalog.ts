/** All messages in all languages. No code in the browser may import this. */
import { directionOf, isEnglish, type Message, type Translation, withAreas } from "@lightcone/base";
import { answer } from "./areas/answer.ts";
import { assignment } from "./areas/assignment.ts";
import { backup } from "./areas/backup.ts";
import { cell } from "./areas/cell.ts";
import { drill } from "./areas/drill.ts";
import { editing } from "./areas/editing.ts";
import { embed } from "./areas/embed.ts";
import { exam } from "./areas/exam.ts";
import { exercise } from "./areas/exercise.ts";
import { failure } from "./areas/failure.ts";
import { feedback } from "./areas/feedback.ts";
import { figure } from "./areas/figure.ts";
import { game } from "./areas/game.ts";
import { lab } from "./areas/lab.ts";
import { navigation } from "./areas/navigation.ts";
import { offline } from "./areas/offline.ts";
import { player } from "./areas/player.ts";
import { question } from "./areas/question.ts";
import { receipt } from "./areas/receipt.ts";
import { restore } from "./areas/restore.ts";
import { review } from "./areas/review.ts";
import { scene } from "./areas/scene.ts";
import { shortcut } from "./areas/shortcut.ts";
import { site } from "./areas/site.ts";
import { slide } from "./areas/slide.ts";
import { text } from "./areas/text.ts";
import { verdict } from "./areas/verdict.ts";
import { version } from "./areas/version.ts";
import { work } from "./areas/work.ts";
import { shippedLanguages } from "./shipped.ts";

export const catalog = [
  answer,
  assignment,
  backup,
  cell,
  drill,
  editing,
  embed,
  exam,
  exercise,
  failure,
  feedback,
  figure,
  game,
  lab,
  navigation,
  offline,
  player,
  question,
  receipt,
  restore,
  review,
  scene,
  shortcut,
  site,
  slide,
  text,
  verdict,
  version,
  work,
];

/** The messages of a course, by their language tags. */
export type OwnTranslations = Readonly<Record<string, Translation["areas"]>>;

/** Whether the messages for one tag, such as "de", apply to another, such as "de-CH". */
export const appliesTo = (general: string, tag: string): boolean =>
  `${tag}-`.toLowerCase().startsWith(`${general}-`.toLowerCase());

/** A course's messages replace ours, and those for a longer tag replace those for a shorter one. */
function mergedAreas(lang: string, own: OwnTranslations) {
  const ours = shippedLanguages.find((tag) => appliesTo(tag, lang));
  const tags = Object.keys(own)
    .filter((tag) => appliesTo(tag, lang))
    .sort((a, b) => a.length - b.length);
  return catalog.map((area) => ({
    ...area,
    messages: Object.assign({}, ours && area[ours], ...tags.map((tag) => own[tag]![area.name])),
  }));
}

/** The messages that a language lacks in the composed areas, such as "scene.youWin". */
export function missingComposed(lang: string, own: OwnTranslations): string[] {
  if (isEnglish(lang)) return [];
  return mergedAreas(lang, own)
    .filter(({ isComposed }) => isComposed)
    .flatMap(({ name, english, messages }) =>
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
    catalog.filter(({ isForBrowser }) => isForBrowser),
  );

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
