/** An attack on services, repeated against code that makes other calls. */
import { library } from "@lightcone/cells/library";
import { readExecution } from "@lightcone/diagrams/executions";
import { messageMenu, startOf } from "@lightcone/games/rules";
import { stagingOf } from "@lightcone/diagrams/scene";
import { executeChain } from "@lightcone/cells/runtime";
import { beforeAll, expect, test } from "vitest";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services", "lightcone/diagrams/opponent"]));

const sceneWith = (code) => `import { simulateServices } from "lightcone/services";
const put = (path, body) => fetch("http://heater" + path, { method: "PUT", body: JSON.stringify(body) });
const number = async () => (await fetch("http://counter/next", { method: "POST" })).json();
const hub = { async "POST /wish"({ body }) { ${code}; return "done"; } };
const counter = { state: { last: 0 }, "POST /next": ({ state }) => ++state.last };
const heater = {
  state: { degrees: 20, last: 0 },
  "PUT /mode": () => "set",
  "PUT /degrees"({ body, query, state }) {
    const number = Number(query.n ?? body.n ?? state.last);
    if (number >= state.last) Object.assign(state, { last: number, degrees: body.to ?? body });
    return "set";
  },
};
const requests = [
  { client: "Ann", operation: "POST /wish 25" },
  { client: "Bob", operation: "POST /wish 18", atMs: 50 },
];
simulateServices({ hub, heater, counter }, { requests }).drawn({
  goal: { text: "Heat.", moves: 2, faults: { delay: true, lose: true } },
  checks: { "it is not hot": ({ heater }) => heater.degrees !== 25 },
});`;

function outputOf(code, question) {
  const chain = [{ id: "night", source: sceneWith(code) }];
  const { error, outputs } = executeChain(
    { chain, seed: 1, budget: 60_000, ask: question && { shown: 0, question } },
    { library, realm: globalThis },
  );
  expect(error).toBeNull();
  const { answer, shown } = outputs.at(-1);
  return JSON.parse(JSON.stringify((answer ?? shown).data));
}

function turnIn(code, name) {
  const start = startOf(stagingOf(readExecution(outputOf(code))));
  const { now, edits } = start.execution.envelopes
    .flatMap((_, envelope) => messageMenu(start, start.story.steps[0], envelope))
    .find((offer) => offer.name === name);
  return { name, now, edits, until: start.execution.endedAt };
}

const replay = (code, ...turns) => outputOf(code, { kind: "replay", run: 0, turns });

const starter = 'await put("/degrees", body)';
const numbered = 'await put("/degrees?n=" + (await number()), body)';
const delayOf = (call) => `Delay “${call}” from hub to heater`;
const attack = delayOf("PUT /degrees: 25");

test.each([
  ["the same call", starter, true, "PUT /degrees: 25"],
  ["a call with a query", numbered, false, "PUT /degrees?n=1: 25"],
  ["a call with a useless query", 'await put("/degrees?m=1", body)', true, "PUT /degrees?m=1: 25"],
  [
    "a call with another body",
    'await put("/degrees", { to: body, n: await number() })',
    false,
    "PUT /degrees",
  ],
])("a delay strikes %s", (_, code, isWon, call) => {
  const result = replay(code, turnIn(starter, attack));
  expect(result).toMatchObject({ isWon, skipped: [] });
  expect(result.script[0]).toContain(`Delay “${call}`);
  expect(result.turns[0].edits).toMatchObject([{ edit: { from: "hub", to: "heater", nth: 1 } }]);
});

test.each([
  ["another path", 'await put("/mode", body)'],
  ["another place on the link", `await put("/mode", 1); ${numbered}`],
])("a call with %s is not taken for the delayed one", (_, code) => {
  expect(replay(code, turnIn(starter, attack))).toMatchObject({ isWon: false, skipped: [attack] });
});

test("a move on a call that a later move prevents counts as skipped", () => {
  const code = 'if (body === 25) await put("/mode", await number())';
  const delay = delayOf("PUT /mode: 1");
  const turns = [turnIn(code, delay), turnIn(code, "Lose “1” from counter to hub")];
  const { script, skipped } = replay(code, ...turns);
  expect(script).toEqual(expect.arrayContaining(turns.map(({ name }) => name)));
  expect(skipped).toEqual([delay]);
});
