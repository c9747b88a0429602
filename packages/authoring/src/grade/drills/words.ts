/** The results of drills in words. None of them gives a key away. */
import { inOneLanguage } from "@lightcone/base";
import { countSolvedVariants, type DrillTerms } from "@lightcone/cells/exercises";
import { inEnglish } from "../wording.ts";
import { isUndecided, type JudgedTry } from "./judge-drill.ts";

export const drillSummary = (terms: DrillTerms, tries: readonly JudgedTry[], t = inEnglish): string =>
  t("solved", {
    solved: countSolvedVariants(terms, tries),
    count: terms.variants,
    used: tries.length,
    tries: terms.tries,
  });

export function tryLine(judged: JudgedTry, t = inEnglish): string {
  const { number, answer, isRight, isRepaired } = judged;
  const line = inOneLanguage(() => {
    const entries = Object.values(answer).map((entry) => [entry].flat().join(", ") || t("none"));
    return t(isRepaired ? "repairedTry" : "try", { number, answer: entries.join("; ") });
  });
  if (isUndecided(judged)) return `? ${line}`;
  return `${isRight ? "✓" : "✗"} ${line}`;
}

/** One sentence for each reason why today's key does not decide a variant. */
export const doubtLines = (tries: readonly JudgedTry[] = [], t = inEnglish): string[] =>
  [...Map.groupBy(tries, chooseMessage)].flatMap(([doubt, group]) => {
    const numbers = group.map(({ number }) => String(number));
    return doubt === undefined ? [] : t(doubt, { numbers, count: group.length });
  });

const chooseMessage = ({ doubt }: JudgedTry) =>
  doubt === undefined || doubt === "foreign" || doubt === "unconfirmed" ? doubt : "undecided";
