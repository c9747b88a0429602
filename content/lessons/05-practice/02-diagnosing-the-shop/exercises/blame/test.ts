import { fails, judge } from "@lightcone/checkers/judge";
import { fallacies, incidents } from "@lightcone/protocols/shop";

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

function _check(name: (typeof _names)[number]) {
  const answer: unknown = blame[name];
  if (typeof answer !== "string" || answer.trim() === "")
    return `Give ${name} the name of a fallacy, in quotes.`;
  const [named, another] = _matching(answer);
  if (named === undefined)
    return `“${answer}” doesn't name a fallacy. Copy a whole word from the list in the task.`;
  if (another !== undefined)
    return `“${answer}” fits both “${named}” and “${another}”. Use a word that only one fallacy has.`;
  return (
    named === incidents[name].fallacy ||
    fails(`You blame “${named}”, but that doesn't explain this complaint.`, { reason: named })
  );
}

judge(Object.fromEntries(_names.map((name) => [`${name}: “${complaints[name]}”`, () => _check(name)])));
