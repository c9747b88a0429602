import { isEnglish, type Translator, verdictMessages } from "@lightcone/base";
import { failureWords } from "@lightcone/diagrams/failure";
import { failingRunOf, firstFailureOf, type TranslatedFinding } from "@lightcone/diagrams/findings";
import { useEffect, useMemo } from "react";
import { withCellNames } from "@lightcone/session/cell-name";
import type { EndedRun } from "@lightcone/session/lesson-state";
import type { Hint } from "../cell/language-help.tsx";
import { type AdviceProps, useLanguageHints } from "./advice.tsx";
import { feedbackFor } from "./feedback.tsx";
import { useMessages, useTextLanguage } from "../../ui/page/language.tsx";
import { useNamedCells } from "../../ui/page/named-cells.ts";
import type { Phrase } from "@lightcone/session/words";

type Props = Omit<AdviceProps, "chain"> & {
  readonly run: EndedRun;
  readonly headline: Phrase;
  readonly hasAdvice: boolean;
  /** The hint that replaces the whole verdict. */
  readonly slip: Hint | undefined;
};

/** A result comes back when a workbench closes, but it is not news then. */
const spoken = new WeakSet<EndedRun>();

/** What a screen reader says after a check: the verdict, its reason, and the first advice. */
export function SpokenVerdict({ exercise, run, judgment, headline, hasAdvice, hasCaughtName, slip }: Props) {
  const { id } = exercise;
  const t = useMessages(verdictMessages);
  const isNews = useMemo(() => !spoken.has(run), [run]);
  useEffect(() => void spoken.add(run), [run]);
  const [hint] = useLanguageHints(id, run.chain).hints;
  const language = useTextLanguage();
  const cells = useNamedCells(id);
  const withNames = (phrase: Phrase): Phrase => ({
    ...phrase,
    text: withCellNames(phrase.text, cells, id)
      .map(({ text }) => text)
      .join(""),
  });
  const say = (phrases: readonly Phrase[]) => inOneNode(phrases.map(withNames));
  if (!isNews) return null;
  if (slip !== undefined) return say([{ text: `Line ${slip.line}: ${slip.message}` }]);
  if (judgment?.passes || run.result.error?.kind === "stopped") return say([headline]);
  const failure = judgment && firstFailureOf(judgment);
  const feedback = judgment && !hint && !hasCaughtName ? feedbackFor(judgment, exercise) : null;
  return say([
    headline,
    ...(failure ? phrasesOf(failure, hasAdvice, t) : []),
    { text: hint ? `Line ${hint.line}: ${hint.message}` : "" },
    { text: feedback?.isLater === false ? feedback.htmls.map(textOf).join(" ") : "", mark: language },
  ]);
}

function phrasesOf(
  failure: TranslatedFinding,
  hasAdvice: boolean,
  t: Translator<typeof verdictMessages>,
): Phrase[] {
  if (failingRunOf(failure) === null) {
    const { account, says, mark } = failure;
    const text = account?.headline ?? says ?? `The check “${failure.check}” fails.`;
    return [mark ? { text, mark } : { text }];
  }
  const { headline, check, advice } = failureWords(failure, hasAdvice, t);
  return [headline, check, advice].filter((phrase) => phrase !== null);
}

/** A screen reader would repeat each further node. */
function inOneNode(phrases: readonly Phrase[]) {
  const said = phrases.filter(({ text }) => text !== "");
  const texts = said.map(({ text }) => text.replaceAll("`", ""));
  if (said.every(({ mark }) => isEnglish(mark?.lang))) return texts.join(" ");
  return (
    <p>
      {said.map(({ mark }, place) => (
        <span key={place} {...mark}>{`${texts[place]} `}</span>
      ))}
    </p>
  );
}

function textOf(html: string): string {
  const { body } = new DOMParser().parseFromString(html, "text/html");
  // A formula is in the markup three times.
  for (const copy of body.querySelectorAll("annotation, [aria-hidden=true]")) copy.remove();
  return body.textContent;
}
