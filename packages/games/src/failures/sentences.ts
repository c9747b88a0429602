/** The sentences of a finding, as English text and as phrases that a page translates. */
import { type Phrased, recordedText, type Sentence, toParagraph } from "@lightcone/base";

export const joinSentences = (sentences: readonly Sentence[]): string =>
  sentences
    .map((each) => (typeof each === "string" ? each : recordedText(each)))
    .filter(Boolean)
    .join(" ");

export const collectPhrases = (sentences: readonly Sentence[]): Phrased[] =>
  sentences.flatMap((each) => (typeof each === "string" ? [] : { text: recordedText(each), phrase: each }));

/** The joined sentences with their phrase. Without one of ours, there is nothing to translate. */
export const collectParagraph = (sentences: readonly Sentence[]): Phrased[] =>
  sentences.every((each) => typeof each === "string")
    ? []
    : [{ text: joinSentences(sentences), phrase: toParagraph(sentences.filter(Boolean)) }];

export const withoutRepeats = (sentences: readonly Sentence[]): Sentence[] => [
  ...new Map(sentences.map((each) => [joinSentences([each]), each])).values(),
];
