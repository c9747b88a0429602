/** Chooses what the page and a screen reader say about a failed check with a run: one headline, and one piece of advice. */
import { languageMarkOf, type Translator, type verdictMessages } from "@lightcone/base";
import { failureHeadline } from "@lightcone/diagrams/failure";
import type { Finding } from "../../session/judgment.ts";
import type { Phrase } from "../../session/words.ts";

type FailureWords = {
  readonly headline: Phrase;
  /** The name of the check, if the headline may need it to make sense. */
  readonly check: Phrase | null;
  readonly advice: Phrase | null;
  /** Whether the clues below the scene take the place of the advice. Otherwise they are folded. */
  readonly showsClues: boolean;
};

/** Up to this many characters, a sentence such as "Both attack." rarely says what should have happened. */
const longestBareHeadline = 45;

/** `hasAdvice` says whether the exercise gives its own: feedback, or hints on the language. */
export function failureWords(
  finding: Finding,
  hasAdvice: boolean,
  t: Translator<typeof verdictMessages>,
): FailureWords {
  const { check, says, shows, account = { headline: says ?? "This check fails." }, thrown } = finding;
  const { text, writtenBy } = failureHeadline(account, shows, t);
  const words = {
    headline: { text, ...(writtenBy === "page" && { mark: { ...t.mark(), ...languageMarkOf(t, text) } }) },
    check: null,
    advice: null,
    showsClues: false,
  };
  const name = { text: t("failingCheck", { check }), mark: t.mark("failingCheck") };
  const isBare = writtenBy === "test" && text.length <= longestBareHeadline && !hasViolation(shows?.data);
  const named = { ...words, check: isBare ? name : null };
  // The line that has thrown is the best advice.
  if (hasAdvice || thrown !== undefined) return named;
  if (account.advice !== undefined) return { ...named, advice: { text: account.advice } };
  if (account.clues !== undefined) return { ...named, showsClues: true };
  // The name of the check would repeat that of the property.
  if (account.violation !== undefined)
    return { ...words, advice: { text: t("stepBack"), mark: t.mark("stepBack") } };
  return { ...words, check: name };
}

const hasViolation = (run: unknown): boolean => Object(run).violations?.length > 0;
