/** Chooses what the page, a screen reader and the feedback say about a failed check: one headline, and one piece of advice. */
import {
  isolated,
  languageMarkOf,
  type Translation,
  type Translator,
  type verdictMessages,
} from "@lightcone/base";
import type { Finding } from "@lightcone/contract";
import { failureHeadline } from "./headline.ts";
import type { TranslatedFinding } from "./finding.ts";

/** A text, and its language unless that is English. */
export type MarkedText = {
  readonly text: string;
  readonly mark?: Partial<Pick<Translation, "lang" | "dir">>;
};

type FailureWords = {
  readonly headline: MarkedText;
  /** The name of the check, if the headline may need it to make sense. */
  readonly check: MarkedText | null;
  readonly advice: MarkedText | null;
  /** They follow the scene, and may be empty. */
  readonly clues: string;
  /** Whether the clues tell the story of a broken rule, or take the place of the advice. Otherwise they are folded. */
  readonly showsClues: boolean;
};

/** Up to this many characters, a sentence such as "Both attack." rarely says what should have happened. */
const longestBareHeadline = 45;

/** `hasAdvice` says whether the exercise gives its own: feedback, or hints on the language. */
export function failureWords(
  finding: TranslatedFinding,
  hasAdvice: boolean,
  t: Translator<typeof verdictMessages>,
): FailureWords {
  const { check, says, shows, account = { headline: says ?? "This check fails." }, thrown } = finding;
  const { text, writtenBy } = failureHeadline(account, shows, t);
  const ownMark = finding.mark && { mark: finding.mark };
  const headlineMark = writtenBy === "page" ? { mark: { ...t.mark(), ...languageMarkOf(t, text) } } : ownMark;
  const words = {
    headline: { text, ...headlineMark },
    check: null,
    advice: null,
    clues: [hasAdvice && account.advice, account.clues].filter(Boolean).join(" "),
    showsClues: account.isRule === true,
  };
  const name = { text: t("failingCheck", { check: isolated(check) }), mark: t.mark("failingCheck") };
  const isBare = writtenBy === "test" && text.length <= longestBareHeadline && !hasViolation(shows);
  const isPlain = finding.account === undefined;
  const named = {
    ...words,
    check: isBare || isPlain || (account.isRule && thrown === undefined) ? name : null,
  };
  // The line that has thrown is the best advice.
  if (hasAdvice || thrown !== undefined) return named;
  if (account.advice !== undefined) return { ...named, advice: { text: account.advice, ...ownMark } };
  if (account.clues !== undefined) return { ...named, showsClues: true };
  // The name of the check would repeat that of the property.
  if (account.violation !== undefined && shows?.type === "exploration") return words;
  if (account.violation !== undefined)
    return { ...words, advice: { text: t("stepBack"), mark: t.mark("stepBack") } };
  return { ...words, check: name };
}

const hasViolation = (shows: Finding["shows"]): boolean =>
  shows?.type === "execution" && shows.data.violations.length > 0;

/** The sentence above the picture of a failed check without a run. A history with a wrong answer tells the headline itself. */
export function historyCaption({ check, shows, account }: Finding): string {
  const isTold = shows?.type === "history" && shows.data.verdict?.kind === "illegal";
  return (isTold ? undefined : account?.headline) ?? `The check “${check}” fails here:`;
}

/** The order of the list of all checks: failures, untested checks, and then the others as in the test. */
export function failuresFirst<Each extends Finding>(findings: readonly Each[]): Each[] {
  const rankOf = ({ passes, skipped, untested }: Finding) => (passes || skipped ? 2 : untested ? 1 : 0);
  return findings.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** The sign before a check in the list of all checks. */
export function markOf({ passes, skipped, untested }: Finding): string {
  if (skipped) return "–";
  if (untested) return "?";
  return passes ? "✓" : "✗";
}

/** A finding as a line of that list, which tells each exception only once. */
export function withoutRepeatedError(finding: TranslatedFinding, all: readonly Finding[]): TranslatedFinding {
  const { thrown, ...rest } = finding;
  const isFirst = all.find(({ says }) => says === finding.says) === finding;
  return thrown === undefined || isFirst ? finding : { ...rest, says: "It throws the same error." };
}

/** The sentences below a check in that list. */
export const detailsOf = ({ passes, says, tested, seed }: Finding): string =>
  [says, tested?.says, seed !== undefined && !passes && `Found with seed ${seed}.`].filter(Boolean).join(" ");
