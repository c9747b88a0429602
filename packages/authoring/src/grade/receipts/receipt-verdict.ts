import type { Receipt } from "@lightcone/cells/exercises";
import type { TestResult } from "../../contained/run-bundled.ts";
import { complaintsOf, failuresIn, type Findings } from "../../exercises/judgment.ts";
import type { Changes } from "./receipt-changes.ts";

/** The verdict on the answer in a receipt today. */
export type ReceiptVerdict = {
  readonly passes: boolean;
  /** Whether the receipt has the same verdict. */
  readonly isSame: boolean;
  /** The end of a sentence that begins with "the answer". */
  readonly text: string;
  readonly details: readonly string[];
};

/** Compares a receipt with the result of judging its answer again. Reworded checks do not change a verdict. */
export function verdictOn(receipt: Receipt, judgment: TestResult, changes: Changes): ReceiptVerdict {
  const fails = { passes: false, isSame: false, details: [] };
  if ("error" in judgment) return { ...fails, text: `cannot be judged: ${judgment.error}` };
  if (!judgment.passes)
    return {
      ...fails,
      text: "fails.",
      details: [...complaintsOf(judgment), ...reasonsIn(judgment, changes)],
    };
  const isSameTest = !changes.isTestChanged && changes.cells.length === 0;
  if (receipt.version === 2 && receipt.verdict !== judgment.verdict && isSameTest) {
    const verdicts = `The verdict in the receipt is ${receipt.verdict}, and the current one is ${judgment.verdict}.`;
    return {
      passes: true,
      isSame: false,
      text: "passes, but with a different verdict.",
      details: [verdicts],
    };
  }
  return { passes: true, isSame: true, text: "passes, with the same verdict.", details: [] };
}

/** The verdict on an answer that has passed the page's test, after the final test. */
export function finalVerdict(before: ReceiptVerdict, final: TestResult): ReceiptVerdict {
  if (!("error" in final) && final.passes)
    return { ...before, text: `${before.text} It also passes the final test.` };
  const mark = "✗ final test:";
  const details = "error" in final ? [`${mark} ${final.error}`] : complaintsOf(final, mark);
  return { passes: false, isSame: false, text: "fails the final test.", details };
}

/** Explains why an answer with a receipt fails now. Nothing to add if it was edited: the list of changes says so. */
function reasonsIn(judgment: Findings, changes: Changes): readonly string[] {
  const { isAnswerEdited, isTestChanged, cells, sentences } = changes;
  if (isAnswerEdited) return [];
  const checks = failuresIn(judgment).map(({ check }) => `the check "${check}"`);
  const changed = [...(isTestChanged ? checks : []), ...cells.map((id) => `the cell "${id}"`)];
  if (sentences.length === 0)
    return [
      "Nothing in the receipt has changed. Either the code of a package has changed, or the answer never passed.",
    ];
  const since = changed.length === 0 ? "" : ` Since then ${changed.join(" and ")} changed.`;
  return [`The answer passed when the receipt was made.${since}`];
}
