import { fails, judge } from "lightcone/checkers/judge";
import { fallacies, incidents } from "lightcone/protocols/shop";

const _names = ["A", "B", "C", "D", "E", "F", "G", "H"] as const;

/** Capitals, spaces and punctuation make no difference. */
const _letters = (text: string) => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");

/** The fallacies whose names contain the answer as one or more whole words. */
function _matching(answer: string) {
  return fallacies.filter((fallacy) => {
    const words = fallacy.split(" ").map(_letters);
    const phrases = words.flatMap((_, first) =>
      words.slice(first).map((_, more) => words.slice(first, first + more + 1).join("")),
    );
    return phrases.includes(_letters(answer));
  });
}

/** Recognizes other forms and spellings of a word, such as "security", by its first letters. */
function _suggestion(answer: string) {
  const similar = fallacies
    .flatMap((fallacy) => fallacy.split(" "))
    .filter((word) => word.length > 3 && _matching(word).length === 1)
    .find((word) => _letters(answer).includes(word.slice(0, 5)));
  return similar === undefined ? "Copy a word from there." : `Did you mean “${similar}”?`;
}

function _check(name: (typeof _names)[number]) {
  const answer: unknown = blame[name];
  if (typeof answer !== "string" || answer.trim() === "")
    return `Give ${name} the name of a fallacy, in quotes.`;
  const [named, another] = _matching(answer);
  if (named === undefined) return `“${answer}” isn't in the task's list. ${_suggestion(answer)}`;
  if (another !== undefined)
    return `“${answer}” fits more than one fallacy. Use a word that only one of them has.`;
  return (
    named === incidents[name].fallacy ||
    fails(`You blame “${named}”, but that doesn't explain this complaint.`, { reason: named })
  );
}

judge(Object.fromEntries(_names.map((name) => [`${name}: “${complaints[name]}”`, () => _check(name)])));
