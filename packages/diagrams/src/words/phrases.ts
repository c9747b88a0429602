/** Words the phrases of a recording in the language of a scene. They come from cells, so any of them may be wrong. */
import {
  asEnglish,
  inOneLanguage,
  isolated,
  isPhrase,
  isRecord,
  type Phrased,
  phraseText,
} from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { clip, readable } from "./visible.ts";
import type { Wording } from "./wording.ts";

const LONGEST = 400;

/** A translation may be longer than its English text. */
const LONGEST_WORDED = 600;

const shown = (value: string) => readable(value, LONGEST);

type Caption = { readonly text: string; readonly phrases?: unknown };

/** A caption without phrases is the author's, or comes from an earlier release. */
export function captionWords({ text, phrases }: Caption, t: Wording): string {
  if (phrases === undefined) return readable(text, LONGEST);
  if (!Array.isArray(phrases) || phrases.length === 0 || !phrases.every((each) => isPhrase(each)))
    return asEnglish(readable(text, LONGEST), t);
  const write = () => phrases.map((each) => phraseText(each, t, shown)).join(" ");
  return inOneLanguage(() => clip(write(), LONGEST_WORDED));
}

/** A recorded label in the language of `t`. The names of moves contain the recorded one. */
export function labelIn({ appearance }: Execution, label: string, t: Wording): string {
  const phrase = appearance?.phrasedLabels?.find(({ text }) => text === label)?.phrase;
  return isPhrase(phrase) ? inOneLanguage(() => phraseText(phrase, t)) : label;
}

/** The usual view of a service has this field. */
export const WAITING = "waits for";

export const fieldName = (field: string, t: Wording): string => (field === WAITING ? t("waitsField") : field);

const MOST_SENTENCES = 24;

/** Translates our sentences within a text, and leaves the author's alone. */
export function withOwnSentences(text: string, sentences: unknown, t: Wording): string {
  const known = (Array.isArray(sentences) ? sentences.slice(0, MOST_SENTENCES) : []).filter(isPhrased);
  if (known.length === 0) return text;
  return inOneLanguage(() => reworded(text, known, t));
}

export const isOnlyOwnSentences = (text: string, sentences: unknown): boolean =>
  Array.isArray(sentences) &&
  sentences.every(isPhrased) &&
  sentences.map((each) => each.text).join(" ") === text;

/** The author's words between ours keep their own direction. */
function reworded(text: string, [own, ...others]: readonly Phrased[], t: Wording): string {
  if (own === undefined) return text.replace(/\S(?:.*\S)?/s, isolated);
  const start = text.indexOf(own.text);
  if (start === -1) return reworded(text, others, t);
  const before = reworded(text.slice(0, start), others, t);
  const after = reworded(text.slice(start + own.text.length), others, t);
  return before + captionWords({ text: own.text, phrases: [own.phrase] }, t) + after;
}

const isPhrased = (data: unknown): data is Phrased =>
  isRecord(data) && typeof data["text"] === "string" && data["text"] !== "";
