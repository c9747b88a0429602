import { compileChain, executeChain, openWarmRealm } from "@lightcone/runtime";
import { beforeAll, describe, expect, test } from "vitest";
import { library } from "./library.ts";

beforeAll(() => library.load(["@lightcone/simulation", "@lightcone/services"]));

/** Ann and Bob ask the shop, Cid asks the kiosk, and Dan asks the shop after its restart. The cell simulates this twice. */
const sceneWith = (table) => `import { crash, restart } from "lightcone/simulation";
import { simulateServices } from "lightcone/services";
const requests = [["Ann", "shop", 0], ["Bob", "shop", 100], ["Cid", "kiosk", 200], ["Dan", "shop", 500]]
  .map(([client, at, atMs]) => ({ client, at, atMs, operation: "POST /visits" }));
const faults = [crash("shop", { atMs: 300 }), restart("shop", { atMs: 400 })];
const results = () => simulateServices({ shop: ${table}, kiosk: ${table} }, { requests, faults, untilMs: 600 })
  .history.filter(({ kind }) => kind === "ok").map(({ result }) => result).join(" ");
results() + ", " + results()`;

const usualTable = '{ "POST /visits": visit }';

function run(answer, { table = usualTable, isNodeMemory = true, scene = sceneWith(table), host = {} } = {}) {
  const chain = [
    { id: "answer", source: answer, isNodeMemory },
    { id: "scene", source: scene },
  ];
  const request = { chain, seed: 1, budget: 1_000, listsCaughtNames: true };
  const result = executeChain(request, { library, realm: globalThis, ...host });
  const compiled = { ...request, compiled: compileChain(chain) };
  expect(executeChain(compiled, { library, realm: globalThis, ...host })).toEqual(result);
  return result;
}

const counter = "let count = 0;\nasync function visit() { return ++count; }";
const ownCounts = [{ kind: "value", text: '"1 2 1 1, 1 2 1 1"' }];

test.each([
  ["a variable", counter],
  ["a set", "const seen = new Set(); const visit = () => seen.add(seen.size).size;"],
  ["a private name", "const _seen = []; function visit() { return _seen.push(0); }"],
  ["a closure", "const visit = (() => { let count = 0; return () => ++count; })();"],
  [
    "an instance",
    "class Counter { #n = 0; next() { return ++this.#n; } }\nconst own = new Counter(); const visit = () => own.next();",
  ],
  [
    "code that needs a node",
    "let count = Date.now() * 0; setInterval(() => {}, 99); function visit() { return ++count; }",
  ],
  [
    "a promise",
    "async function zero() { return { n: 0 }; } const box = zero(); async function visit() { return ++(await box).n; }",
  ],
])("%s at the top of an answer belongs to one node, one run and one life", (_, answer) => {
  const { error, outputs } = run(answer);
  expect(error).toBeNull();
  expect(outputs).toEqual(ownCounts);
});

test("an answer may be a whole table of routes", () => {
  const answer = 'let count = 0; const shop = { "POST /visits": () => ++count };';
  expect(run(answer, { table: "shop" }).outputs).toEqual(ownCounts);
});

test("a warm realm gives the same result", () => {
  const warmRealm = openWarmRealm(library, globalThis);
  try {
    expect(run(counter, { host: { warmRealm } }).outputs).toEqual(ownCounts);
  } finally {
    warmRealm.prepared.remove();
  }
});

test("an ordinary cell still may not share a variable among nodes", () => {
  const { error } = run(counter, { isNodeMemory: false });
  expect(error).toMatchObject({
    cell: "answer",
    line: 2,
    message: expect.stringContaining("made outside this node"),
  });
});

test("an error has its line and column, also after the top of the cell has got an owner", () => {
  const { error } = run("let count = 0; function visit() { count++; return null.x; }");
  expect(error).toMatchObject({
    cell: "answer",
    line: 1,
    column: 56,
    message: expect.stringContaining("TypeError"),
  });
});

test("an error at the top of an answer ends the run, even if no node calls it", () => {
  expect(run('function visit() {}\nthrow new Error("no");').error).toMatchObject({ cell: "answer", line: 2 });
});

test("a missing name that the answer catches is reported", () => {
  const { caughtNames } = run(
    "let count = 0;\nfunction visit() { try { return cuont; } catch { return ++count; } }",
  );
  expect(caughtNames).toMatchObject([{ name: "cuont" }]);
});

const protocolScene = `import { defineProtocol, simulate, steady } from "lightcone/simulation";
simulate(defineProtocol({ name: "p", init: () => [visit()] }), { nodes: 1, model: steady({ latencyMs: 1 }) }).worldAt(0).nodes[0].state`;

describe.each([
  ["without services", protocolScene],
  ["beside services", `import { simulateServices } from "lightcone/services"; ${protocolScene}`],
])("the handler of a protocol %s", (_, scene) => {
  test.each([
    ["const seen = new Set();\nconst visit = () => seen.add(1).size;", "read-only"],
    ["const _seen = new Set();\nconst visit = () => _seen.add(1).size;", "read-only"],
    ["let count = 0;\nconst visit = () => ++count;", "changes `count`, a variable at the top of the answer"],
  ])("cannot change the top of the answer %j", (answer, message) => {
    const { error } = run(answer, { scene });
    expect(error).toMatchObject({ cell: "answer", line: 2, message: expect.stringContaining(message) });
  });

  test("may read the top of the answer, and change a variable of its own with the same name", () => {
    const answer = `let sum = 0; [1, 2].forEach((n) => (sum += n)); const total = sum;
function visit() { let sum = total; return ++sum; }`;
    expect(run(answer, { scene }).outputs).toEqual([{ kind: "value", text: "4" }]);
  });
});

test("an answer's protocol keeps its identity in a chain with services", () => {
  const answer = `import { defineServices } from "lightcone/services";
const protocol = defineServices({ A: ({ report }) => report({ got: 7 }) });`;
  const scene = `import { simulate, steady } from "lightcone/simulation";
simulate(protocol, { nodes: 1, model: steady({ latencyMs: 1 }) }).worldAt(0).nodes[0].state.got`;
  expect(run(answer, { scene }).outputs).toEqual([{ kind: "value", text: "7" }]);
});

test("a syntax error that only the engine finds is the answer's error", () => {
  expect(run("function visit() { return /(/; }").error).toMatchObject({ kind: "syntax", cell: "answer" });
});
