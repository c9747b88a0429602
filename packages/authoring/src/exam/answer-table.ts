/** The table at the top of the key, which is enough to mark everything but the written problems. */
import { numberIn } from "@lightcone/base";
import type { ExamCommand } from "../command/arguments.ts";
import type { Printed } from "./answer-space.ts";
import { languageAttributes, type Wording } from "./wording.ts";

type Sheet = { readonly heading: string; readonly printed: readonly Printed[] };

export function answerTable(
  t: Wording,
  sheets: readonly Sheet[],
  questions: ExamCommand["questions"],
): string {
  const groups = sheets.map(({ heading, printed }) => {
    const rows = printed.map((question, place) => rowHtml(t, place + 1, question, questions[place]!.points));
    return `\n<tbody><tr><th colspan="3" scope="rowgroup">${heading}</th></tr>${rows.join("")}</tbody>`;
  });
  const columns = (["questionColumn", "answersColumn", "pointsColumn"] as const).map(
    (key) => `<th>${t.html(key)}</th>`,
  );
  return `<table><thead><tr>${columns.join("")}</tr></thead>${groups.join("")}</table>`;
}

function rowHtml(
  t: Wording,
  number: number,
  { answers, remark, translation }: Printed,
  points: number,
): string {
  const items = [...answers, ...(remark ? [`<i>${remark}</i>`] : [])].map((item) => `<li>${item}</li>`);
  const division =
    answers.length > 1 ? `<br>${t.html("perField", { points: shareOf(t, points, answers.length) })}` : "";
  return `<tr><th scope="row">${number}</th><td${languageAttributes(translation, t.translation)}><ul>${items.join("")}</ul></td><td><b>${pointsIn(t, points)}</b>${division}</td></tr>`;
}

const pointsIn = (t: Wording, points: number) => numberIn(t.mark("perField").lang, points, false);

/** Rounded shares would not add up to the question's points. */
function shareOf(t: Wording, points: number, parts: number): string | number {
  const hundredths = Math.round(points * 100);
  return hundredths % parts === 0 ? hundredths / parts / 100 : `${pointsIn(t, points)}/${parts}`;
}
