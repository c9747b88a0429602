/** The words of texts and questions. */

export type Word = { readonly text: string; readonly from: number; readonly to: number };

/** A letter of a script without spaces between words. Korean has spaces, but attaches its particles. */
const unspaced = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]`;
const pattern = new RegExp(
  String.raw`${unspaced}\p{M}*(?=(${unspaced}\p{M}*)?)|(?:(?!${unspaced})[\p{L}\p{M}\p{N}])+`,
  "gu",
);

/** Removes the differences that readers do not type: case, width, accents, and the vowel marks of Arabic and Hebrew. */
const fold = (word: string) =>
  /^\w*$/.test(word)
    ? word.toLowerCase()
    : word
        .normalize("NFKD")
        .toUpperCase()
        .toLowerCase()
        .replace(/[\u0300-\u036f]|[\u0591-\u05c7]|\u0640|[\u064b-\u065f]/g, "")
        .normalize();

/**
 * The words of a text in lower case, with their positions. `two-phase` is two words, and `3f` is one. In scripts without spaces, each
 * letter and each pair of letters counts as a word: a dictionary would split a term differently in a question and in a sentence.
 */
export function wordsOf(text: string): Word[] {
  const words: Word[] = [];
  const add = (word: string, from: number) => words.push({ text: fold(word), from, to: from + word.length });
  for (const { 0: word, 1: next, index } of text.matchAll(pattern)) {
    add(word, index);
    if (next !== undefined) add(word + next, index);
  }
  return words;
}

/** Words that say nothing about the topic of a question. */
const empty = new Set(
  `a about all an and any are as at be but by can cannot could did do does doesn t s don explain for from get had
  happens has have how i if in instead into is isn it its just know let make many may me mean means much must my
  need not of on one or our should so some tell that the their them then there these they this to two use used
  using vs was we were what when where which while who why will with without won would you your between
  difference versus am d ll m re ve each like other please something than want`.split(/\s+/),
);

/** The words of a question that can find something. If a question has no others, it consists of all its words. */
export function topicOf(question: string): readonly string[] {
  // A letter that is part of a pair would find too much.
  const longest = wordsOf(question).filter(
    ({ from, to }, i, all) => all[i - 1]?.to !== to && all[i + 1]?.from !== from,
  );
  const words = [...new Set(longest.map(({ text }) => text))];
  const topic = words.filter((word) => !empty.has(word));
  return topic.length > 0 ? topic : words;
}
