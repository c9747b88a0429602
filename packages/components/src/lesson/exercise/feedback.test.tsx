import { readJudgment } from "@lightcone/contract/read";
import { renderToString } from "react-dom/server";
import { expect, test } from "vitest";
import { Feedback, type Suspects } from "./feedback.tsx";

const wrong = [
  { reason: '["fast"]', feedbackHtml: "Wait less." },
  { reason: '["fast","no timer"]', feedbackHtml: "Set a timer." },
];

type Failure = { id: string; reason?: string; thrown?: object };

const textFor = (...failures: Failure[]) => render({ wrong }, failures);

function render(suspects: Suspects, failures: Failure[]) {
  const findings = failures.map((failure) => ({ ...failure, check: `it is ${failure.id}` }));
  const signature = JSON.stringify(failures.map(({ id, reason }) => (reason ? [id, reason] : [id])));
  const judgment = readJudgment({ findings, signature })!;
  const html = renderToString(<Feedback judgment={judgment} suspects={suspects} hasHints={false} />);
  return html.replaceAll(/(<[^>]*>)+/g, " ").trim();
}

test("feedback is stated as a fact only if the test has found its reason", () => {
  expect(textFor({ id: "fast", reason: "no timer" })).toBe("Set a timer.");
  expect(textFor({ id: "fast" })).toBe("One possible explanation: Wait less.");
});

test("feedback on a later check does not explain the first failure", () => {
  const later = { id: "fast", reason: "no timer" };
  expect(textFor({ id: "safe" }, later)).toBe("Advice on the failing check “it is fast” Set a timer.");
  expect(textFor({ id: "safe", reason: "throws", thrown: {} }, later)).toBe("");
});

const probed = [
  { reason: '["fast"]', patterns: ["waits", "both"], feedbackHtml: "Wait less." },
  { reason: '["fast"]', patterns: ["both"], feedbackHtml: "Ask once." },
  { reason: '["fast","throws"]', patterns: ["throws"], feedbackHtml: "Catch it." },
  { reason: '["fast","no timer"]', patterns: ["timer"], feedbackHtml: "Set a timer." },
  { reason: "", patterns: ["evident"], feedbackHtml: "" },
];

test.each([
  ["waits", true, {}, "Wait less."],
  ["waits", false, {}, "One possible explanation: Wait less."],
  ["both", true, {}, "One possible explanation: Wait less. One possible explanation: Ask once."],
  ["other", true, {}, ""],
  ["other", true, { reason: "throws", thrown: {} }, ""],
  ["other", true, { reason: "no timer" }, "One possible explanation: Set a timer."],
  ["timer", false, { reason: "no timer" }, "Set a timer."],
  ["evident", true, { reason: "no timer" }, ""],
])("the pattern %s (a probe fails: %s) with %j reads “%s”", (hash, hasFailedProbe, failure, text) =>
  expect(render({ wrong: probed, pattern: { hash, hasFailedProbe } }, [{ id: "fast", ...failure }])).toBe(
    text,
  ),
);
