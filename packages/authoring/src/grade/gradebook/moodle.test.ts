import { feedbackMessages, translator } from "@lightcone/base";
import { translationFor } from "@lightcone/mdx/catalog";
import { describe, expect, test } from "vitest";
import { isLateFor } from "../submissions/lateness.ts";
import { ourOpenings } from "../wording.ts";
import { earlierMark, withFeedback } from "./comments.ts";
import { readGradebook } from "./gradebook.ts";

const early = "Tuesday, 1 December 2026, 9:30 AM";
const late = "Dienstag, 1. Dezember 2026, 14:05";

/** No header tells its meaning. `cells` come between the identifier and the grade. */
function studentWith(cells, time = early, workflow = []) {
  const row = ["P 1", ...cells, "", "100.00", ...workflow, "Yes", time, "online text", "-", "comment"];
  const table = [row.map(() => "Title"), row].map((each) => each.join("\t")).join("\n");
  const book = readGradebook(Buffer.from(table));
  return { ...book.students[0], comment: book.commentFor(book.students[0]) };
}

test.each([
  ["Submitted for grading - Graded -  - ", early, "submitted", false],
  ["Submitted for grading - 1 min 1 sec late - Graded", early, "submitted", true],
  ["Zur Bewertung abgegeben", late, "submitted", true],
  ["Submitted for grading - Extension granted until: 3 December 2026, 9:00 AM", late, "submitted", false],
  ["Entwurf (nicht abgegeben) - 2 Stunden später", late, "draft", true],
  ["Borrador (no enviado)", "martes, 1 de diciembre de 2026, 09:30", "draft", false],
  ["草稿（尚未繳交）", "2026年 12月 1日 09:30", "draft", false],
  ["Draft (not submitted)", "01/12/2026 09:30", "draft", null],
  ["Other words – 2 units", early, "unknown", true],
  ["No submission - Assignment is overdue by: 2 days", "-", "unknown", null],
])("the status %j at %j is %s, and late: %s", (text, time, state, isLate) => {
  const { status } = studentWith(["Student Alpha", "a@example.org", text], time);
  expect([status.state, isLateFor("2026-12-01 12:00", null, [status])]).toEqual([state, isLate]);
});

test("optional columns hide neither the group nor the comments", () => {
  expect(
    studentWith(["Remis pour évaluation", "", late, "", "Red", "A Marker"], late, ["Not marked"]),
  ).toMatchObject({
    name: "P",
    groups: ["Red", "A Marker"],
    status: { hasOwnDeadline: true },
    comment: "comment",
  });
});

test.each([
  [[], false],
  [["From", "Due", "Cut-off"], true],
])("markers are not taken for the dates of overrides: %j", (dates, hasOwnDeadline) => {
  const titles = [...dates, "Group", "Marker 1", "Marker 2", "Marker 3"];
  const table = [
    `Id,Name,Status,${titles},Grade,Maximum,Workflow,Changeable,Time (submission),Time (grade)`,
    `P 1,Bo Li,Submitted,${titles.map(() => "")},,100.00,Not marked,Yes,"${early}",-`,
  ];
  expect(readGradebook(Buffer.from(table.join("\n"))).students[0].status).toMatchObject({ hasOwnDeadline });
});

test("an unclear status is not guessed", () => {
  expect(studentWith(["Student Alpha", "Physics", "Other words"]).status).toBeUndefined();
});

describe("comments", () => {
  const lines = ["5 points.", "Zoë's <b> & co; =1"];
  const first = withFeedback("", lines, 50).html;
  const exported = first
    .replace(/<\/?p>/g, "   ")
    .replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(code));

  test("are text", () => expect(first).not.toMatch(/<b>|;\s*=|ë/));

  test.each([first, exported])("replace those of an earlier run, and keep a tutor's: %s", (cell) => {
    expect(earlierMark(cell)).toBe(50);
    expect(withFeedback(`Before. ${cell} After.`, ["7 points."], 70).html).toMatch(
      /^<p>Before\.<\/p><p>After\.<\/p><p>Automatic feedback: 7 points/,
    );
  });

  const openingWith = (opening) =>
    translator(feedbackMessages, translationFor("en", { en: { feedback: { opening } } }));

  test.each(["Automatic feedback:", "Automatische Rückmeldung:", "Comentarios automáticos:"])(
    "that began with “%s” in 1.2.0 are replaced after a rewording",
    (opening) => {
      const earlier = withFeedback("Good.", lines, 50, openingWith(opening)).html;
      const reworded = openingWith("From the checks:");
      expect(withFeedback(earlier, ["7 points."], 70, reworded)).toEqual(
        withFeedback("Good.", ["7 points."], 70, reworded),
      );
    },
  );

  test.each(["en", "de", "es"])("in %s have an opening that is listed in `ourOpenings`", (language) =>
    expect(ourOpenings).toContain(translator(feedbackMessages, translationFor(language))("opening")),
  );

  test("keep a tutor's paragraphs and signs as text, also in the next run", () => {
    const { html } = withFeedback("R<N & W>1\nZoë&#039;s   proof", lines, 50);
    expect(html).toContain("<p>R&#60;N &#38; W&#62;1</p><p>Zoë's</p><p>proof</p><p>Automatic");
    expect(withFeedback(html, lines, 50).html).toBe(html);
  });

  test("stay as a tutor has edited them while the points are the same", () => {
    const edited = first.replace("5 points.", "6 points. Well done!");
    expect(withFeedback(edited, lines, 50)).toEqual({ html: edited, isMerged: false });
  });

  test("get new points among a tutor's remarks, and have one mark", () => {
    const before = ["4 of 10 points for your group's work.", "Part 1: 4 of 4.", "Part 2: 0 of 6."];
    const edited = withFeedback("", before, 40)
      .html.replace("of 6.", "of 6. Neat!</p><p>Style: 1 of 2.")
      .replace(/<\/?p>/g, "   ");
    const after = ["9.5 of 10 points.", "Part 1: 4 of 4.", "Part 2: 5.5 of 6."];
    const html = withFeedback("", after, 95).html.replace("of 6.", "of 6. Neat!</p><p>Style: 1 of 2.");
    expect(withFeedback(edited, after, 95)).toEqual({ html, isMerged: true });
    expect(withFeedback(html, after, 95)).toEqual({ html, isMerged: false });
  });
});

test("a tutor's sentence stays, even if it looks like a total", () => {
  const { html } = withFeedback("", ["4 of 10 points.", "Proof: 0 of 6."], 40);
  const edited = html.replace("0 of 6.</p>", "0 of 6.</p><p>2 of 3 points. Good idea.</p>");
  const again = withFeedback(edited, ["10 of 10 points.", "Proof: 6 of 6."], 100).html;
  expect(again).toContain("<p>2 of 3 points. Good idea.</p>");
  expect(again).not.toContain("4 of 10");
});
