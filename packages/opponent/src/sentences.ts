/** The sentences of a finding, as English text and as phrases that a page translates. */
import { type Phrase, type Phrased, recordedText } from "@lightcone/base";

/** A text is the author's, or quotes an error. */
export type Sentence = string | Phrase;

export const joinSentences = (sentences: readonly Sentence[]): string =>
  sentences
    .map((each) => (typeof each === "string" ? each : recordedText(each)))
    .filter(Boolean)
    .join(" ");

export const collectPhrases = (sentences: readonly Sentence[]): Phrased[] =>
  sentences.flatMap((each) => (typeof each === "string" ? [] : { text: recordedText(each), phrase: each }));
