import { fails, judge } from "@lightcone/checkers/judge";
import { fallacies, incidents } from "@lightcone/protocols/shop";

const _names = ["A", "B", "C", "D", "E", "F", "G", "H"] as const;

/** Capitals, spaces and punctuation make no difference. */
const _letters = (text: string) => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");

function _unknown(answer: string) {
  const similar = fallacies.filter((fallacy) => _letters(fallacy).includes(_letters(answer)));
  const advice =
    similar.length === 1 ? `Did you mean “${similar[0]}”?` : "Copy one from the list in the task.";
  return `“${answer}” is not the full name of a fallacy. ${advice}`;
}

function _check(name: (typeof _names)[number]) {
  const answer: unknown = blame[name];
  if (typeof answer !== "string" || answer.trim() === "")
    return `Give ${name} the name of a fallacy, in quotes.`;
  const named = fallacies.find((fallacy) => _letters(fallacy) === _letters(answer));
  if (named === undefined) return _unknown(answer);
  return (
    named === incidents[name].fallacy ||
    fails(`“${answer}” does not explain this complaint.`, { reason: named })
  );
}

judge(Object.fromEntries(_names.map((name) => [`${name}: “${complaints[name]}”`, () => _check(name)])));
