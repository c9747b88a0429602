import { readJudgment } from "@lightcone/contract/read";
import { explainedJudgment } from "@lightcone/diagrams/findings";
import { greeting } from "@lightcone/session/test/notebook-files/greeting";
import { renderToString } from "react-dom/server";
import { expect, test } from "vitest";
import { openNotebook } from "../../pages/notebook/open-notebook.ts";
import { NotebookContext } from "../../ui/page/context.ts";
import { Checklist, opensWithScene, Score } from "./checklist.tsx";

const notebook = openNotebook({ slug: "lesson", cells: [] }, { sandbox: "", entryPoints: "" }, false);

const render = (findings, more = {}) =>
  renderToString(
    <NotebookContext value={notebook}>
      <Checklist
        judgment={readJudgment({ findings })!}
        result={null}
        cell="answer"
        verdict="Not yet."
        {...more}
      />
    </NotebookContext>,
  );

test("failures come first, except in the list that is the output of a cell", () => {
  const findings = [
    { check: "elects", passes: true },
    { check: "commits" },
    { check: "reads", skipped: true },
  ];
  const orders = [render(findings), render(findings, { prefersList: true })].map((html) =>
    html
      .slice(html.indexOf("lc-findings"))
      .match(/elects|commits|reads/g)!
      .join(" "),
  );
  expect(orders).toEqual(["commits elects reads", "elects commits reads"]);
});

const steps = [0, 1, 2].map((count) => ({ label: "A counts", state: { disks: [{ count, name: "A" }] } }));
const counting = {
  distinct: 3,
  generated: 3,
  depth: 3,
  bytes: 0,
  falseMatchChance: 0,
  complete: false,
  checked: "",
  unreached: [],
  effort: null,
  verdict: {
    kind: "illegal",
    counterexample: { property: "small", steps, loopsTo: null, story: "", execution: null },
  },
};

test.each([
  ["no picture", null, ""],
  ["a run", { type: "execution", data: greeting }, "lc-scene-still"],
  ["a history", { type: "history", data: { history: [], verdict: null } }, "lc-frame-picture"],
  ["an exploration", { type: "exploration", data: counting }, "disks\\[0].*✗ .*2. A counts.*count: 2"],
])("a failure with %s has the usual order, and the checks are folded", (_, shows, picture) => {
  const findings = [{ passes: true }, { id: "pays", check: "Ann pays", says: "Oops.", shows }];
  const order = `data-failure.*Not yet.*Oops.*“Ann pays”.*Use a key.*${picture}.*hidden="".*lc-findings`;
  expect(render(findings, { advice: "Use a key." })).toMatch(new RegExp(order, "s"));
});

test("the lines that made the calls are links, for readers who cannot see the marks", () => {
  const html = render([
    { says: "Oops.", lines: [{ line: 4, request: "POST /charges", count: 2, others: 0 }] },
  ]);
  expect(html.replaceAll("<!-- -->", "")).toMatch(
    /<a href="#cell-answer">.*line 4.*<\/a> \(2 × POST \/charges\)/,
  );
});

test("beside a scene, the failure comes before the advice", () => {
  const html = render([{ check: "Ann pays" }], { advice: "Use a key.", isBrief: true });
  expect(html).toMatch(/Ann pays.*Use a key/s);
});

test("an exception is told once if a later check has a run with it", () => {
  const direct = { says: "It throws Error: oops.", thrown: {} };
  const inRun = { ...direct, shows: { type: "execution", data: greeting } };
  expect(opensWithScene(readJudgment({ findings: [direct, inRun] })!)).toBe(true);
  expect(opensWithScene(readJudgment({ findings: [{ says: "It votes again." }, inRun] })!)).toBe(false);
});

test.each([
  [{ passes: true }, "1 of 2 checks passes"],
  [{ skipped: true }, "All checks"],
  [{ untested: true }, "All checks"],
])("a scene counts the passing checks only if all are decided: %j", (second, label) => {
  const { findings } = readJudgment({ findings: [{ says: "It sells twice." }, second] })!;
  expect(renderToString(<Score findings={findings} />).replace(/<.*?>/g, "")).toBe(label);
});

test.each([
  ["“one leads” is violated.", "A and B lead."],
  ["In 3 of 9 executions: “one leads” is violated.", "In 3 of 9 executions: “one leads” is violated."],
])("the protocol's explanation replaces only the bare name of a property: %s", (says, listed) => {
  const account = { violation: { property: "one leads" }, explanation: "A and B lead." };
  const judgment = readJudgment({ findings: [{ says, account }] })!;
  expect(explainedJudgment(judgment).findings[0].says).toBe(listed);
});
