import type { Lab } from "@lightcone/lessons";
import { hashOf, labAnswer, labSlug, type Receipt } from "@lightcone/notebook/exercises";
import { stageRequest } from "@lightcone/notebook/labs";
import { runContained, type TestResult } from "../contained/run-contained.ts";
import type { ExecuteOptions } from "../execute/execute.ts";
import { complaintsOf } from "../exercises/judgment.ts";
import type { ReceiptVerdict } from "../exercises/receipt-verdict.ts";
import type { JudgedReceipt } from "./judge-receipts.ts";

export type LabAnswer = { readonly lab: Lab; readonly receipt: Receipt };

/** Judges answers stage by stage, each up to the first stage that it fails. An answer gets one verdict for each stage. */
export async function judgeLabs(
  answers: readonly LabAnswer[],
  options: ExecuteOptions,
): Promise<JudgedReceipt[][]> {
  const all = answers.map((each) => ({ ...each, verdicts: [] as ReceiptVerdict[] }));
  for (let open = all; open.length > 0;) {
    const runnable = open.flatMap(({ lab, receipt, verdicts }) => {
      const request = stageRequest(lab.tests, lab.stages[verdicts.length]!.checks, receipt.answer);
      if (!("error" in request)) return [{ request, verdicts }];
      verdicts.push(failure(`Line ${request.error.line}: ${request.error.message}`));
      return [];
    });
    const results = await runContained(
      runnable.map(({ request }) => request),
      options,
    );
    runnable.forEach(({ verdicts }, place) => verdicts.push(verdictOn(results[place]!)));
    open = open.filter(({ lab, verdicts }) => verdicts.at(-1)!.passes && verdicts.length < lab.stages.length);
  }
  return all.map(({ lab, receipt, verdicts }) => {
    const isAnswerEdited = !receipt.cells.some(
      ({ id, hash }) => id === labAnswer && hash === hashOf(receipt.answer),
    );
    return lab.stages.map(({ id, number }, place) => ({
      lesson: { slug: labSlug(lab.name) },
      exercise: { id: `${number}-${id}`, solution: lab.solutions[0]! },
      verdict: verdicts[place] ?? failure(`Stage ${verdicts.length} must pass first.`),
      changes: { isAnswerEdited, sentences: [] },
    }));
  });
}

const failure = (reason: string): ReceiptVerdict => ({
  passes: false,
  isSame: false,
  text: "fails.",
  details: [reason],
});

function verdictOn(result: TestResult): ReceiptVerdict {
  if ("error" in result) return failure(result.error);
  // The checks after the first failure have not run.
  return result.passes
    ? { passes: true, isSame: true, text: "passes.", details: [] }
    : failure(complaintsOf(result)[0] ?? "A check fails.");
}
