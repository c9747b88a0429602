import { expect, test } from "vitest";
import { feedbackPages } from "./feedback-pages.ts";
import { hiddenLines, publicParts } from "./feedback.ts";
import { inEnglish } from "./wording.ts";

test("feedback has the protocol's explanation in place of the bare name of a property", () => {
  const finding = { check: "elects", passes: false, says: "“one leads” is violated." };
  const account = { violation: { property: "one leads" }, explanation: "A and B lead." };
  const findings = [{ ...finding, evidence: JSON.stringify({ ...finding, account }) }];
  const judged = {
    subject: { exercise: {} },
    results: [{ passes: false, findings }],
    starter: { results: [] },
  };
  expect(publicParts(judged as never, undefined)).toMatchObject([{ text: "✗ elects\n  A and B lead." }]);
});

const missing = { text: "Line 3: `btoa` does not exist here.", code: "send(btoa(card));" };

test.each([
  ["has ended the test", { error: missing.text, code: missing.code }],
  [
    "was caught",
    { passes: false, findings: [{ check: "pays", passes: false, says: null }], caught: missing },
  ],
])("the page shows an error that %s with its code, and without backticks", (_, result) => {
  const subject = { lesson: { slug: "shop" }, exercise: { title: "Pay", start: { text: "" } }, tasks: [] };
  const judged = {
    subject,
    given: { answer: "1" },
    results: [result],
    counted: [result],
    starter: { results: [] },
  };
  const student = {
    owner: { label: null, name: "Ann" },
    points: 0,
    best: new Map([[subject, judged]]),
    unjudged: [],
  };
  const common = {
    title: "Week 1",
    graded: { subjects: [subject], possible: 0 },
    worked: new Map(),
    t: inEnglish,
  };
  const [page] = feedbackPages([{ id: "1", name: "Ann", points: 0, student }] as never, common as never);
  expect(page!.html).toMatch(/Line 3: <span[^>]*>btoa<\/span> does not exist.*>send\(btoa\(card\)\);</s);
  expect(page!.html.split("</style>").at(-1)).not.toContain("`");
});

/** A test's result is written as its checks, such as "✓✗". */
const resultsOf = (tests: string[]) =>
  tests.map((checks) => ({
    passes: !checks.includes("✗"),
    findings: checks.split("").map((sign) => ({ check: "secret", passes: sign === "✓" })),
  }));

function linesFor(answer: string[], starter: string[], withPrivateSeeds = answer) {
  const judged = {
    subject: { exercise: {} },
    results: resultsOf(answer),
    counted: resultsOf(withPrivateSeeds),
    starter: { results: resultsOf(starter), counted: resultsOf(starter) },
  };
  return hiddenLines(judged as never, { name: "shelve", title: "Shelve", points: 10 });
}

test("feedback explains why a hidden check costs all the points that the page has shown", () => {
  expect(linesFor(["✓✓", "✗"], ["✓✗", "✓"])).toEqual([
    "✗ Hidden checks passed: 0 of 1.",
    "The assignment's page has only the public checks, and by those your points would be 10 of 10. In grading, your code passes 2 of 3 checks, " +
      "and the starter code passes 2. Only the difference earns points, so you get 0 of 10.",
    "Your code fails a hidden check that the starter code passes. That cancels a check that you have fixed.",
  ]);
});

test("feedback explains a partial loss, also by private seeds", () => {
  expect(linesFor(["✓✓", "✗"], ["✓✗", "✗"]).at(-1)).toMatch(
    /be 10 of 10.* 2 of 3 .* passes 1\..* get 5 of 10/,
  );
  expect(linesFor(["✓✓"], ["✗✗"], ["✓✗"]).at(-1)).toMatch(/be 10 of 10.* 1 of 2 .* passes 0\..* get 5 of 10/);
});

test("feedback explains no loss if the page has shown no more points", () => {
  expect(linesFor(["✓✓", "✓"], ["✓✗", "✓"])).toEqual(["✓ Hidden checks passed: 1 of 1."]);
  expect(linesFor(["✓✗", "✗"], ["✓✗", "✓"])).toEqual(["✗ Hidden checks passed: 0 of 1."]);
});
