import { verdictMessages } from "@lightcone/base";
import { listReasons, type Pattern, selectFeedback } from "@lightcone/cells/exercises";
import type { Finding, Judgment } from "@lightcone/contract";
import type { ExerciseData } from "@lightcone/session/lesson";
import { Fragment } from "react";
import { Html } from "./html.tsx";
import { useMessages } from "../../ui/page/language.tsx";

/** The mistakes that the checked answer may have, and its pattern. */
export type Suspects = { readonly wrong: ExerciseData["wrong"]; readonly pattern?: Pattern | undefined };

type FeedbackProps = {
  readonly judgment: Judgment;
  readonly suspects: Suspects;
  /** Whether the answer has mistakes in the language, which may be the real cause. */
  readonly hasHints: boolean;
};

/** The author's words about the wrong answers that fail in the same way, and the failing check that they explain. */
export function feedbackFor({ signature, findings }: Judgment, { wrong, pattern }: Suspects) {
  const failing = findings.filter(({ passes, skipped }) => !passes && !skipped);
  const failureFor = (reason: string) => failing[listReasons(signature).indexOf(reason)];
  const isSpecific = (reason: string) => hasOwnReason(failureFor(reason));
  const selected = selectFeedback({ signature, pattern: pattern?.hash, isSpecific }, wrong);
  const known =
    selected.length > 0 ? selected : wrong.filter(({ reason }) => reason === firstSignature(findings));
  const told = known.filter(({ feedbackHtml }) => feedbackHtml !== "");
  const first = failing.find(({ untested }) => !untested) ?? failing[0];
  if (told.length === 0 || first === undefined) return null;
  const explained = failureFor(told[0]!.reason) ?? first;
  // After an exception, other checks often fail as a mere consequence.
  if (explained !== first && first.thrown !== undefined) return null;
  const { patterns } = told[0]!;
  const hasPattern = pattern !== undefined && patterns?.includes(pattern.hash);
  // Another stored mistake may have the same reason, so a reason alone is certain only where there are no patterns.
  const isCertain = hasPattern
    ? pattern.hasFailedProbe || hasOwnReason(explained)
    : patterns === undefined && hasOwnReason(explained);
  return {
    htmls: told.map(({ feedbackHtml }) => feedbackHtml),
    explained,
    isLater: failing.indexOf(explained) > failing.indexOf(first),
    isGuess: known.length > 1 || !isCertain,
  };
}

/** An exception can have any cause. */
const hasOwnReason = (finding: Finding | undefined): boolean =>
  finding !== undefined && finding.reason !== null && finding.thrown === undefined;

/** Feedback claims only as much as the test has found. */
export function Feedback({ judgment, suspects, hasHints }: FeedbackProps) {
  const t = useMessages(verdictMessages);
  const found = feedbackFor(judgment, suspects);
  if (found === null) return null;
  const { htmls, explained, isLater, isGuess } = found;
  const feedback = htmls.map((html, place) => (
    <Fragment key={place}>
      {isGuess && <p className="lc-possible-cause">{t.node("possibleCause")}</p>}
      <Html html={html} className="lc-feedback" />
    </Fragment>
  ));
  if (!hasHints && !isLater) return feedback;
  return (
    <details className="lc-more-help">
      <summary>{isLater ? t.node("adviceOn", { check: explained.check }) : t.node("moreAdvice")}</summary>
      {feedback}
    </details>
  );
}

/** Recordings of the first release identify a wrong answer by the sentences of all failing checks. */
const firstSignature = (findings: readonly Finding[]) =>
  JSON.stringify(
    findings.filter(({ passes }) => !passes).map(({ check, reason }) => (reason ? [check, reason] : [check])),
  );
