import { feedbackMessages, translator } from "@lightcone/base";
import { translationFor } from "@lightcone/mdx/catalog";
import { expect, test } from "vitest";
import { inEnglish, unjudgedCauses } from "../wording.ts";
import { earlierMark, isSameFeedback, withFeedback } from "./comments.ts";

const inGerman = translator(feedbackMessages, translationFor("de"));

test.each([
  ["en", {}, "(mark 56.25, ref."],
  ["de", {}, "(Bewertung 56,25, ref."],
  ["es", {}, "(calificaci&#243;n 56,25, ref."],
  ["fr", { markLabel: "note (sur 100)" }, "(note sur 100 56,25, ref."],
  ["fr", { total: "{points} sur {count}." }, "(mark 56.25, ref."],
])(
  "a comment in %s with %j ends with %j, which a run in another language reads",
  (language, feedback, end) => {
    const t = translator(feedbackMessages, translationFor(language, { [language]: { feedback } }));
    const { html } = withFeedback("Good (mostly", ["9."], 56.25, t);
    expect(html).toContain(end);
    expect(earlierMark(html)).toBe(56.25);
    expect(withFeedback(html, ["8."], 50)).toEqual(withFeedback("Good (mostly", ["8."], 50));
  },
);

test.each(["", " Gut!"])(
  "a comment of 1.2.0 with the remark %j gets a label only with a new mark",
  (remark) => {
    const cell = `Automatische Rückmeldung: 9 von 16 Punkten.${remark}   (56.25, ref. 7aa455)   `;
    const withMark = (mark) => withFeedback(cell, ["9 von 16 Punkten."], mark, inGerman).html;
    expect(earlierMark(cell)).toBe(56.25);
    expect(isSameFeedback(cell, withMark(56.25), inGerman)).toBe(true);
    expect(withMark(4.5).split("ref.")[0]).toBe(
      `<p>Automatische Rückmeldung: 9 von 16 Punkten.${remark}</p><p>(Bewertung 4,5, `,
    );
  },
);

test("the right receipt removes the earlier reasons from a comment that a tutor has edited", () => {
  const lines = ["noneJudged", ...unjudgedCauses].map((key) => inEnglish(key));
  const edited = withFeedback("", lines, null).html.replace("</p>", " Send it again.</p>");
  expect(withFeedback(edited, ["5 of 5 points."], 100).html).toContain(
    "feedback: 5 of 5 points.</p><p>Send it again.</p><p>(mark 100",
  );
});
