/** The feedback of `grade` shows a wrong answer as the lesson does. */
import { library } from "@lightcone/cells/library";
import { judgmentIn } from "@lightcone/contract";
import { readFinding } from "@lightcone/contract/read";
import { explainedJudgment } from "@lightcone/diagrams/findings";
import { renderHtml } from "@lightcone/diagrams/parts";
import { findingsView } from "@lightcone/diagrams/reports";
import { translationFor } from "@lightcone/mdx/catalog";
import { toTestId } from "@lightcone/cells/exercises";
import { executeChain } from "@lightcone/cells/runtime";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { openLesson } from "@lightcone/session/test/open-lesson";
import { nodeOf } from "../../figures/nodes.tsx";
import { openNotebook } from "../../pages/notebook/open-notebook.ts";
import { NotebookContext } from "../../ui/page/context.ts";
import { TranslationProvider } from "../../ui/page/language.tsx";
import { VerdictView } from "./verdict-view.tsx";

beforeAll(async () => {
  vi.stubGlobal("requestAnimationFrame", setImmediate);
  await library.load([
    "lightcone/checkers",
    "lightcone/simulation",
    "lightcone/checkers/judge",
    "lightcone/diagrams/opponent",
  ]);
});

const network = `
import { effects, simulate, steady } from "lightcone/simulation";
import { counter, explore } from "lightcone/checkers";
import { judge, fails, testService } from "lightcone/checkers/judge";
import { judgeScene } from "lightcone/diagrams/opponent";
const { reply, send, setTimer } = effects();
const sent = (more = {}) =>
  simulate(
    {
      name: "courier",
      init: ({ self }) => (self === "A" ? [{}, setTimer("tell", { afterMs: 10 })] : [{ heard: 0 }]),
      onTimer: { tell: (state) => [state, send("B", { type: "News" })] },
      onMessage: { News: ({ heard }) => [{ heard: heard + 1 }] },
      ...more,
    },
    { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }) },
  );`;

const tests = {
  "a scene that the opponent breaks": `judgeScene(sent().drawn({
    goal: { text: "Keep the news from B.", moves: 1, faults: { lose: true } },
    checks: { "B hears the news": ({ B }) => B.heard > 0 || "B never hears the news." },
  }))`,
  "a test with advice": `judge({ twice: () => fails("B hears only once.", { shows: sent(), advice: "Send again." }) })`,
  "a test that chooses cards": `judge({ twice: () => fails("B hears only once.", { shows: sent().drawn({ as: "cards" }) }) })`,
  "a wrong answer to a client": `testService(
    { name: "forgetful", init: () => [{}], onMessage: {}, onTimer: {}, onRequest: (state, { id }) => [state, reply(id, 0)] },
    { specification: counter, nodes: 1, scenarios: { calm: { faults: [], seeds: 1 } } },
  )`,
  "a violated property": `judge({ quiet: () => sent({ always: { "nobody hears": (all) => all.every(({ state }) => !state.heard) } }) })`,
};

function resultOf(source: string) {
  const chain = [{ id: toTestId("answer"), source: `${network}\n${source}` }];
  const result = executeChain({ chain, seed: 1, budget: 100_000 }, { library, realm: globalThis });
  expect(result.error).toBeNull();
  return result;
}

const exercise = {
  id: "answer",
  title: "Tell B",
  seed: 1,
  budget: 10,
  position: { line: 1, column: 1 },
  usedBy: [],
  start: "",
  test: "",
  solution: "",
  hintsHtml: [],
  wrong: [],
};
const lesson = { slug: "lesson", cells: [], exercises: [exercise] };

async function pageOf(result, translation) {
  const { session, sandbox, rest, state, close } = openLesson(lesson);
  onTestFinished(close);
  sandbox.run = async () => result;
  session.check("answer");
  await rest();
  return renderToStaticMarkup(
    <TranslationProvider translation={translation}>
      <NotebookContext value={{ ...openNotebook(lesson, { sandbox: "", entryPoints: "" }, false), session }}>
        <VerdictView exercise={exercise} run={state().cells[toTestId("answer")]!.run} answer="" />
      </NotebookContext>
    </TranslationProvider>,
  );
}

const all = (html: string, pattern: RegExp) => [...new Set(html.match(pattern))];
const drawingsIn = (html: string) => all(html, /<svg.*?<\/svg>/gs);
const stepsIn = (html: string) => all(html, /<ol class="lc-sc-captions".*?<\/ol>/gs);
const textOf = (html = "") => html.replace(/<[^>]*>/g, "");
const checksIn = (html: string) => all(html, /<small.*?<\/small>/gs).map(textOf);

describe.each(["en", "de"])("in the language %s", (language) => {
  const translation = language === "en" ? undefined : translationFor(language);

  test.each(Object.entries(tests))("%s has the same pictures, steps and sentences", async (_, source) => {
    const result = resultOf(source);
    const page = await pageOf(result, translation);
    const feedback = renderToStaticMarkup(
      nodeOf(findingsView(explainedJudgment(judgmentIn(result)!).findings, translation)),
    );
    const drawings = drawingsIn(feedback.split("<details")[0]);
    expect(drawings).toHaveLength(2);
    expect(drawingsIn(page)).toEqual(expect.arrayContaining(drawings));
    expect(stepsIn(feedback)).toHaveLength(1);
    expect(stepsIn(feedback)).toEqual(stepsIn(page));
    expect(checksIn(feedback)).toEqual(checksIn(page));
    const verdict = textOf(/lc-scene-verdict">.*?<\/b>(.*?)<\/div><\/div><\/div>/s.exec(page)?.[1]);
    expect(textOf(/lc-failure">(.*?)<div/s.exec(feedback)?.[1])).toBe(`✗ ${verdict}`);
  });
});

test("an exception that two checks meet is told once, with the arguments of its handler", async () => {
  const result = resultOf(`const broken = () => sent({ onMessage: { News: (state) => state.log.push(1) } });
    judge({ once: broken, again: broken })`);
  const page = await pageOf(result, undefined);
  const feedback = renderHtml(findingsView(explainedJudgment(judgmentIn(result)!).findings));
  for (const html of [page, feedback]) {
    expect(checksIn(html)[1]).toContain("It throws the same error.");
    expect(html).toContain("State of B before the event");
  }
});

test("the picture of a later failure is open if the first one has none", () => {
  const result = resultOf(`judge({ first: () => "No.", second: () => fails("No.", { shows: sent() }) })`);
  const feedback = renderHtml(findingsView(explainedJudgment(judgmentIn(result)!).findings));
  expect(drawingsIn(feedback.split("<details")[0])).toHaveLength(2);
});

test("the steps of a transition system are the same table", async () => {
  const result = resultOf(`judge({ small: () => explore({
    initial: [{ count: 0 }],
    next: ({ count }) => [{ label: "add", state: { count: count + 1 } }],
    always: { small: ({ count }) => count < 2 },
  }) })`);
  const feedback = renderToStaticMarkup(nodeOf(findingsView(judgmentIn(result)!.findings)));
  const tables = all(feedback, /<table.*?<\/table>/gs);
  expect(tables.map(textOf)).toEqual(["StepcountAt the start01. add1✗ 2. add2"]);
  expect(await pageOf(result, undefined)).toContain(tables[0]);
});

test("the words of an answer stay text", () => {
  const markup = "<script>`<b>`";
  const finding = readFinding({
    check: markup,
    says: markup,
    prints: { lines: [{ level: "log", text: markup }], omitted: 0 },
    thrown: { callers: [{ cell: "answer", line: 1, code: markup }] },
    shows: { type: "history", data: { history: [], verdict: null }, story: markup },
  });
  const html = renderHtml(findingsView([finding]));
  expect(html.match(/script/g)).toHaveLength(6); // the caption of the history quotes the check too
  expect(html).not.toMatch(/<script|<b>/);
});
