import { editDistance, listed } from "@lightcone/base";

/** The number of typing mistakes between two words. Case does not count, and two exchanged letters are one mistake. */
export const typosBetween = (a: string, b: string): number =>
  editDistance(a.toLowerCase(), b.toLowerCase(), { exchanges: true });

/** Names that other tools use for the same. */
const synonyms: Readonly<Record<string, string>> = {
  description: "summary",
  abstract: "summary",
  name: "title",
  heading: "title",
  goals: "objectives",
  outcomes: "objectives",
  prerequisites: "needs",
  requires: "needs",
  choices: "options",
  default: "value",
  initial: "value",
  text: "label",
  question: "ask",
  claim: "wrong",
  alt: "caption",
  author: "authors",
  journal: "venue",
  date: "year",
  link: "url",
  file: "path",
  chapters: "lessons",
  note: "Sidenote",
  aside: "Sidenote",
  warning: "Sidenote",
  tip: "Sidenote",
  callout: "Sidenote",
  summary: "Takeaways",
  citation: "Cite",
  reference: "Cite",
  definition: "Term",
  image: "Figure",
  picture: "Figure",
  checkbox: "Toggle",
  select: "Choice",
  input: "Slider",
  primary: "accent",
  background: "paper",
  foreground: "ink",
  favicon: "icon",
};

/** The known name that was probably meant; null if no name is a prefix of the word or shares half of its letters. */
export function nearest(word: string, known: readonly string[]): string | null {
  const synonym = synonyms[word.toLowerCase()];
  if (synonym !== undefined && known.includes(synonym)) return synonym;
  const [best] = known
    .map((name) => ({ name, distance: typosBetween(word, name) }))
    .sort((a, b) => a.distance - b.distance);
  // Unless it is a small slip, `cap-theorem` means `cap` rather than `capstone`.
  const shorter = known.find((name) => word.startsWith(`${name}-`));
  if (shorter !== undefined && best!.distance > 2) return shorter;
  return best && best.distance <= Math.max(1, Math.floor(word.length / 2)) ? best.name : null;
}

/** The first known name that begins with the word, or else the nearest one. */
export const likelyName = (word: string, known: readonly string[]): string | null =>
  known.find((name) => name.startsWith(word)) ?? nearest(word, known);

/** "Did you mean `seed`? ", or "" if no known name begins with the word or resembles it. */
export function didYouMean(word: string, known: readonly string[]): string {
  const meant = likelyName(word, known);
  return meant === null ? "" : `Did you mean \`${meant}\`? `;
}

/** "Did you mean `seed`? Possible names are id, seed and title." */
export function suggest(word: string, known: readonly string[]): string {
  if (known.length < 2)
    return known.length === 0 ? "There are no names yet." : `The only name is ${known[0]}.`;
  return `${didYouMean(word, known)}Possible names are ${listed(known)}.`;
}

/** The missing names that an unknown one was probably meant to be. One misspelled name is then one problem. */
export const misspelled = (unknown: readonly string[], missing: readonly string[]): readonly string[] =>
  unknown.flatMap((word) => nearest(word, missing) ?? []);
