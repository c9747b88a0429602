/** Reports a broken check as `judge` does. Plays and generated scenarios share this. */
import { type Phrase, phrase, type Sentence, splitComplaint, withPeriod } from "@lightcone/base";
import { capitalize, Failure } from "@lightcone/checkers/findings";
import type { RunLimit } from "@lightcone/opponent/run-limits";
import { type Execution, Mistake, type PictureOptions, type Run } from "@lightcone/simulation";
import { type CheckFailure, hasLoadedDraw, isIdleTimer } from "@lightcone/simulation/parts";
import { describeChangedKey, describeRefusedCall } from "./describe-calls.ts";
import { collectParagraph, joinSentences, withoutRepeats } from "./sentences.ts";

export type Check = { readonly id: string; readonly index: number };

type Evidence = {
  readonly check: Check;
  readonly checks: NonNullable<PictureOptions["checks"]>;
  readonly run: Run;
  readonly execution: Execution;
  /** Sentences that follow that of the check, and those that are only clues. */
  readonly causes?: readonly Sentence[];
  readonly remarks: readonly Sentence[];
  /** The limit that has kept the run from being judged. */
  readonly limit?: RunLimit | undefined;
};

export function reportFailure(failure: CheckFailure, evidence: Evidence): Failure {
  const { check, checks, run, execution, causes = [], limit } = evidence;
  const { reason = check.id, advice, node } = failure;
  if (node !== undefined && !run.names.includes(node))
    throw new Mistake(`fails({ node }) is "${node}", but the run has only ${run.names.join(", ")}.`);
  const refused = describeRefusedCall(run, execution);
  const remarks = withoutRepeats([...evidence.remarks, ...describeChangedKey(execution), ...refused.clues]);
  const sentences = [...refused.causes, ...splitComplaint(failure), ...causes];
  const says = joinSentences(sentences);
  const headline = finishSentences(sentences, run.names);
  const clues = joinSentences(remarks);
  const hasOwnEnd = run.exception === null && limit === undefined;
  const told = {
    headline: run.exception === null ? joinSentences(headline) : undefined,
    advice,
    node,
    ...(clues && { clues, isStory: true }),
    // Errors about code stay English, and so do the sentences around them.
    ...(hasOwnEnd && {
      phrased: [[...sentences, advice ?? ""], headline, remarks].flatMap(collectParagraph),
    }),
  };
  const sentence = advice === undefined ? says : `${says} ${advice}`;
  // Such a run may be too large to leave the sandbox, and would take the verdict with it.
  if (limit === "characters") return new Failure(sentence, { reason }, reason, { told });
  // The picture of a failure is not a game, but its checks still judge the faults that a reader adds.
  const shows = run.drawn({ game: false, checks });
  const event = run.exception?.event ?? findLastActiveEvent(execution);
  return new Failure(sentence, { reason, shows, event }, reason, { told, origin: { run: shows } });
}

/** A headline begins with a capital and ends with a period, which an author may have left out. */
const finishSentences = (sentences: readonly Sentence[], names: readonly string[]): Sentence[] =>
  sentences.map((sentence, place) => {
    if (typeof sentence !== "string") return sentence;
    const start = place === 0 ? capitalize(sentence, names) : sentence;
    return place === sentences.length - 1 ? withPeriod(start) : start;
  });

export const describeSeed = (choiceSeed: number, { trace }: Run): Phrase =>
  phrase(hasLoadedDraw(choiceSeed, trace.draws.loadable) ? "extremeDraws" : "unluckyDraws");

/** A run often ends with the timeout of a call that has its answer. */
const findLastActiveEvent = (execution: Execution): number =>
  execution.events.findLastIndex((_, event) => !isIdleTimer(execution, event));
