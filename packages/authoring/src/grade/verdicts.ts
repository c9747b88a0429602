/** The results of an answer in words for the instructor. They quote hidden tests. */
import {
  hashText,
  labAnswer,
  toLabSlug,
  countPassedStages,
  countSolvedVariants,
} from "@lightcone/cells/exercises";
import type { TestResult } from "../contained/run-bundled.ts";
import { complaintsOf } from "../exercises/judgment.ts";
import { changesSince, type Changes } from "./receipts/receipt-changes.ts";
import { finalVerdict, verdictOn, type ReceiptVerdict } from "./receipts/receipt-verdict.ts";
import { doubtLines, drillSummary } from "./drills/words.ts";
import { passes, planOf, type GradedTask, type Judged } from "./judge-answers.ts";

type Verdict = {
  readonly lesson: string;
  readonly exercise: string;
  /** The task that ends with this exercise or stage. */
  readonly task: GradedTask | undefined;
  readonly verdict: ReceiptVerdict;
  readonly changes: Pick<Changes, "isAnswerEdited" | "sentences">;
};

/** One verdict for an exercise or a drill, or one for each stage of a lab. */
export function verdictsOf({ subject, given, results, counted, tries = [] }: Judged): Verdict[] {
  if ("drill" in subject) {
    const { slugs, drill, terms, tasks } = subject;
    const isSolved = countSolvedVariants(terms, tries) === terms.variants;
    const details = [drillSummary(terms, tries), ...doubtLines(tries)];
    return [
      {
        lesson: slugs[0]!,
        exercise: drill.id,
        task: tasks[0],
        verdict: { passes: isSolved, isSame: isSolved, text: isSolved ? "passes." : "fails.", details },
        changes: { isAnswerEdited: false, sentences: [] },
      },
    ];
  }
  const receipt = "cells" in given ? given : null;
  if ("lab" in subject) {
    const isAnswerEdited =
      receipt !== null &&
      !receipt.cells.some(({ id, hash }) => id === labAnswer && hash === hashText(given.answer));
    const passed = countPassedStages(counted);
    return subject.lab.stages.map(({ id, number }, index) => ({
      lesson: toLabSlug(subject.lab.name),
      exercise: `${number}-${id}`,
      task: subject.tasks.find(({ stages }) => stages?.at(-1)?.number === number),
      verdict: plainVerdict(
        index > passed ? { error: `Stage ${passed + 1} must pass first.` } : counted[index]!,
      ),
      changes: { isAnswerEdited, sentences: [] },
    }));
  }
  const { lesson, exercise, tasks } = subject;
  const first = counted[0]!;
  const final = counted[1];
  const plan = receipt && planOf({ subject, given }, 0);
  const changes = receipt && plan && "request" in plan ? changesSince(receipt, subject, plan.request) : null;
  const isAsInPage = passes(first) === passes(results[0]);
  const before = receipt && changes && isAsInPage ? verdictOn(receipt, first, changes) : plainVerdict(first);
  const after = final === undefined ? null : finalVerdict({ ...before, details: [] }, final);
  return [
    {
      lesson: lesson.slug,
      exercise: exercise.id,
      task: tasks[0],
      verdict: after === null ? before : { ...after, details: [...before.details, ...after.details] },
      changes: changes ?? { isAnswerEdited: false, sentences: [] },
    },
  ];
}

function plainVerdict(result: TestResult): ReceiptVerdict {
  if (passes(result)) return { passes: true, isSame: true, text: "passes.", details: [] };
  const details = "error" in result ? [result.error] : complaintsOf(result);
  return { passes: false, isSame: false, text: "fails.", details };
}
