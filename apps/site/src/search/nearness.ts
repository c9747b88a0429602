/** Compares the places of words in a text, which the index does not know. */

/** Whether a text has these words in a row. One other word may interrupt them: "read your own writes". */
export function hasPhrase(text: readonly string[], phrase: readonly string[]): boolean {
  for (let start = text.indexOf(phrase[0]!); start !== -1; start = text.indexOf(phrase[0]!, start + 1)) {
    let matched = 0;
    for (const word of text.slice(start, start + phrase.length + 1)) if (word === phrase[matched]) matched++;
    if (matched === phrase.length) return true;
  }
  return false;
}

/** Words are near each other within this many words, which is the length of a long sentence. */
const span = 25;

/** The most words of a question that are near each other in a text. `asked` maps a word of the text to the word that it matches. */
export function countNear(text: readonly string[], asked: ReadonlyMap<string, string>): number {
  const lastPlaces = new Map<string, number>();
  let most = 0;
  for (const [place, word] of text.entries()) {
    const match = asked.get(word);
    if (match === undefined) continue;
    lastPlaces.set(match, place);
    most = Math.max(most, [...lastPlaces.values()].filter((last) => place - last < span).length);
  }
  return most;
}
