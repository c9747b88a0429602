import { labAnswer } from "@lightcone/notebook/exercises";
import { useState } from "react";
import { ReceiptForm } from "../../lesson/exercise/receipt-form.tsx";
import { useNotebook } from "../../ui/page/context.ts";
import { answerIn, passedVersion, receiptOf, type LabData } from "../../session/lab/lab.ts";

/** Downloads one file for `grade`. Unfinished work may break earlier stages, so the reader can choose the last code that passed. */
export function HandIn({ lab }: { readonly lab: LabData }) {
  const { state } = useNotebook(null);
  const [usesPassed, setUsesPassed] = useState(false);
  const answer = answerIn(state);
  const best = lab.stages.findLast((stage) => passedVersion(state, stage) !== null);
  const passed = best ? passedVersion(state, best)! : answer;
  return (
    <>
      {lab.assignments.map(({ title, href }) => (
        <p key={href}>
          If your instructor has assigned <a href={href}>{title}</a>, download the receipt on its page
          instead.
        </p>
      ))}
      <p>
        The receipt contains your code. It is graded stage by stage, up to the first stage that fails.{" "}
        {best
          ? `You have passed ${best.number} of ${lab.stages.length} stages`
          : "No stage has passed a check in this browser yet, but that does not affect the grade"}
        {passed === answer ? "." : ", but you have changed your code since."}
      </p>
      {passed !== answer && (
        <p>
          <label>
            <input type="checkbox" checked={usesPassed} onChange={() => setUsesPassed(!usesPassed)} /> Hand in
            the code that passed stage {best!.number} instead
          </label>
        </p>
      )}
      <ReceiptForm exercise={labAnswer} receipt={receiptOf(lab, usesPassed ? passed : answer)} />
    </>
  );
}
