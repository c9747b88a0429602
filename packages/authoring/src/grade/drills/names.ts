/** Compares a typed name, which may list a whole group, with one that a platform knows. */
import { editDistance } from "@lightcone/base";
import { normalizeName } from "@lightcone/cells/exercises";

type Words = readonly string[];

export const wordsOf = (name: string): Words => normalizeName(name.slice(0, 200)).match(/\S+/g) ?? [];

/** Whether one name has all words of the other. */
export function isSameName(typed: string, known: string): boolean {
  const words = wordsOf(typed);
  const whole = wordsOf(known);
  const isJoined = words.length > 1 && whole.length === 1 && words.every((word) => whole[0]!.includes(word));
  return isJoined || readingsOf(known).some((others) => hasAll(words, others) || hasAll(others, words));
}

/** The same, but it allows for typos, initials and different middle names. */
export function isSimilarName(typed: string, known: string): boolean {
  const words = wordsOf(typed);
  const isClose = (others: Words) => editDistance(words.join(" "), others.join(" ")) <= 2;
  return (
    isSameName(typed, known) || readingsOf(known).some((others) => isClose(others) || shareTwo(words, others))
  );
}

/** Canvas joins the words, as in `oneilben`, so a single word may be two. */
function readingsOf(known: string): Words[] {
  const words = wordsOf(known);
  const joined = words.length === 1 ? words[0]! : "";
  const cuts = Array.from({ length: joined.length - 3 }, (_, place) => place + 2);
  return [words, ...cuts.map((at) => [joined.slice(0, at), joined.slice(at)].sort())];
}

const hasAll = (words: Words, wanted: Words) => wanted.every((word) => words.includes(word));

/** One of the two words may be shortened. */
function shareTwo(words: Words, others: Words): boolean {
  const isAlike = (a: string, b: string) => editDistance(a, b, { exchanges: true }) <= (a.length > 3 ? 1 : 0);
  return words.some((word, place) => {
    const found = others.findIndex((other) => isAlike(word, other));
    if (found < 0) return false;
    const left = others.toSpliced(found, 1);
    return words
      .toSpliced(place, 1)
      .some((next) => left.some((other) => isAlike(next, other) || other.startsWith(next)));
  });
}
