import { compileChain, executeChain, openWarmRealm } from "../runtime/index.ts";
import { beforeAll, describe, expect, test } from "vitest";
import { library } from "./library.ts";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services"]));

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

test("two scenes in one chain each get the function and the variable of their own exercise", () => {
  const chain = [
    {
      id: "two",
      source: "const count = 20; const visit = () => count;",
      scene: "second",
      isNodeMemory: true,
    },
    { id: "one", source: counter, scene: "first", isNodeMemory: true },
    { id: "first", source: 'const shop = { "POST /visits": async () => 10 * (await visit()) + count };' },
    {
      id: "second",
      source: sceneWith('{ "POST /visits": async () => visit() + count + (await shop["POST /visits"]()) }'),
    },
  ];
  const result = executeChain({ chain, seed: 1, budget: 1_000 }, { library, realm: globalThis });
  expect(result).toMatchObject({ error: null, outputs: [{ text: '"51 62 51 51, 51 62 51 51"' }] });
});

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

test.each([
  ["a number", "let n = 0; function hit() { n += 1; }", "(hit(), n)"],
  ["a shorthand property", "let n = 0; function hit() { n += 1; }", "(hit(), { n }).n"],
  ["a name that is also a parameter", "let n = 0; function hit() { n++; }", "(hit(), ((n) => n)(n))"],
  ["a list that is replaced", "let n = []; function hit() { n = [...n, 0]; }", "(hit(), n.length)"],
  ["a list that could be replaced", "let n = []; function reset() { n = []; }", "n.push(0)"],
  ["a function", "let n = () => 0; function hit() { const k = n() + 1; n = () => k; }", "(hit(), n())"],
  ["code that needs a node", "let n = 0; setInterval(() => {}, 99); function hit() { n++; }", "(hit(), n)"],
  ["a variable that needs no function first", "let n = 1; function hit() { n++; }", "[n, hit()][0]"],
])("a route reads its node's current value of a variable: %s", (_, answer, result) => {
  const { error, outputs } = run(answer, { table: `{ "POST /visits": () => ${result} }` });
  expect(error).toBeNull();
  expect(outputs).toEqual(ownCounts);
});

test("outside of nodes, a variable can be read only until a service changes it", () => {
  const scene = (before, after) => `${before}\n${sceneWith(usualTable)};\n${after}`;
  expect(run(counter, { scene: scene("const start = count;", "start") }).outputs).toEqual([
    { kind: "value", text: "0" },
  ]);
  expect(run(counter, { scene: scene("", "count") }).error).toMatchObject({
    cell: "scene",
    line: 10,
    message: expect.stringContaining("reads `count` outside of a service"),
  });
  const settled = `let size = 1; size += 1; ${counter}`;
  expect(run(settled, { scene: scene("", "size") }).outputs).toEqual([{ kind: "value", text: "2" }]);
});

test("an error after such a variable keeps its column", () => {
  const scene = 'import { simulateServices } from "lightcone/services";\n[count, count, null.x]';
  expect(run(counter, { scene }).error).toMatchObject({ cell: "scene", line: 2, column: 21 });
});

const instance =
  "class Counter { #n = 0; count() { return ++this.#n; } get n() { return this.#n; } set n(n) { this.#n = n; } }\nconst it = new Counter();";

test.each([
  ["a method that counts in a variable", "let n = 0; const it = { count() { return ++n; } };", "it.count()"],
  [
    "a method that counts in its object",
    "const it = { n: 0, async count() { return ++this.n; } };",
    "it.count()",
  ],
  ["a frozen object", "let n = 0; const it = Object.freeze({ count: () => ++n });", "it.count()"],
  ["a closure", "const make = (n) => ({ count: () => ++n }); const it = make(0);", "it.count()"],
  ["a private field", instance, "it.count()"],
  ["a getter and a setter", instance, "++it.n"],
  [
    "an instance and its class",
    instance,
    "it instanceof Counter && it.constructor === Counter && it.count()",
  ],
  ["a static field", "class It { static #n = 0; static count() { return ++this.#n; } }", "It.count()"],
  ["a map", "const it = new Map();", "it.set(it.size, 0).size"],
  ["a set", "const it = new Set();", "[...it.add(it.size)].length"],
  ["an array", "const it = [];", "it.push(0) && JSON.parse(JSON.stringify(it)).length"],
  ["a field", "const it = {};", "(it.n = (it.n ?? 0) + 1)"],
  ["a nested object", "const it = { a: { b: [] } };", "it.a.b.push(0)"],
  ["a function's field", "const it = () => {}; it.n = 0;", "++it.n"],
  [
    "an object that it compares",
    "const a = {}; const it = { n: 0, a, get: () => a };",
    "it.a === a && it.get() === a && ++it.n",
  ],
  [
    "an instance that needs a node",
    "class C { n = 0; timer = setInterval(() => {}, 99); count() { return ++this.n; } } const it = new C();",
    "it.count()",
  ],
  [
    "an object that needs a node",
    "const it = { n: 0, id: crypto.randomUUID(), async count() { return ++this.n; } };",
    "it.count()",
  ],
  ["a response", "const it = Response.json(1); let n = 0; const next = () => n++;", "(next() ? 2 : it)"],
])("a route that uses %s of the answer gets its node's own, which a restart erases", (_, answer, code) => {
  const { error, outputs } = run(answer, { table: `{ "POST /visits": () => ${code} }` });
  expect(error).toBeNull();
  expect(outputs).toEqual(ownCounts);
});

test.each([
  ["a method", "let n = 0; const it = { a: { count: () => ++n } };", "const visit = it.a.count;"],
  ["a bound method", instance, "const visit = it.count.bind(it);"],
  ["a second name", instance, "const all = { it }; const visit = () => all.it.count();"],
  ["an argument", instance, "const visit = ((own) => () => ++own.n)(it);"],
  [
    "an argument of the answer",
    `${instance} const route = (own) => () => own.count();`,
    "const visit = route(it);",
  ],
  [
    "an element",
    "const it = [new Set()];",
    "const [seen] = it; const visit = () => seen.add(seen.size).size;",
  ],
  [
    "a subclass",
    instance,
    "class Sub extends Counter {} const visit = () => new Sub().count() * it.count();",
  ],
])("a scene may take %s before its run", (_, answer, code) => {
  const { error, outputs } = run(answer, { scene: code + sceneWith(usualTable) });
  expect(error).toBeNull();
  expect(outputs).toEqual(ownCounts);
});

test("an answer's instance of an earlier cell's class belongs to the node, but that cell's objects keep their identity", () => {
  const chain = [
    {
      id: "given",
      source: "class Counter { #n = 0; count() { return ++this.#n; } } const modes = { fast: {} };",
    },
    { id: "answer", source: "const it = new Counter(); const mode = modes.fast;", isNodeMemory: true },
    { id: "scene", source: sceneWith('{ "POST /visits": () => mode === modes.fast && it.count() }') },
  ];
  const result = executeChain({ chain, seed: 1, budget: 1_000 }, { library, realm: globalThis });
  expect(result).toMatchObject({ error: null, outputs: ownCounts });
});

test("outside of nodes, the answer's objects have their first values, and are read-only", () => {
  const answer = `${instance} const seen = new Map([[1, [2]]]); const a = {}; const list = [a];`;
  const outside = (code) =>
    run(answer, { scene: `import { simulateServices } from "lightcone/services"; ${code}` });
  expect(outside("[it.n, seen, list.includes(a), Array.isArray(list), { ...list }]").outputs).toEqual([
    { kind: "value", text: '[0, Map(1) { 1 => [2] }, true, true, { "0": {} }]' },
  ]);
  expect(outside("seen.clear()").error.message).toContain("read-only");
  expect(outside("list.push(1)").error.message).toContain("TypeError");
});

test("the answer's data in a request leaves the run as plain data", () => {
  const answer =
    'const operation = { method: "POST", path: "/a", body: { items: [1, 2] } }; const state = { n: [1] };';
  const scene = `import { simulateServices } from "lightcone/services";
simulateServices({ shop: { state, "POST /a": ({ body, state }) => [body, state] } }, { requests: [{ client: "Ann", operation }] })`;
  const { outputs } = run(answer, { scene });
  expect(structuredClone(outputs)).toEqual(run(answer, { scene, isNodeMemory: false }).outputs);
  expect(outputs[0].kind).toBe("shown");
});

test.each([
  [
    'new Headers({ a: "1" })',
    'new Response("", { headers: it }).headers.get("a") + new Headers(it).get("a")',
  ],
  ['new URL("http://shop/a?b=1")', 'new URL("c", it).href + new Request(it).url + JSON.stringify(it)'],
  ['new URLSearchParams("a=1")', "new Response(it).text()"],
  ['new Request("http://shop/a")', "new Request(it).url"],
  ["new Date(5)", "[new Date(it), it - 1, structuredClone(it), `${it.toISOString()}`]"],
  ["/a+/", '["baa".replace(it, ""), it.test("a"), new RegExp(it).source, "bab".split(it)]'],
  ['new Error("no")', "{ throw it; }"],
  ["new Map([[1, { a: [2] }]])", "[it, new Map(it), structuredClone(it), it instanceof Map]"],
  ["[3, 1]", "[it.toSorted(), [0].concat(it), Math.max(...it), Object.entries(it), [it].flat()]"],
  ["new Uint8Array([1, 2])", "[it.length, [...it], new Uint8Array(it)[1]]"],
  ["function* () { yield 1; }", "[...it()]"],
])("a route reads the answer's %s like the value of any other cell", (value, code) => {
  const answer = `const it = ${value};`;
  const scene = `import { simulateServices } from "lightcone/services";
simulateServices({ shop: { "GET /a": () => ${code} } }, { requests: [{ client: "Ann", operation: "GET /a" }] }).history.at(-1).result`;
  const result = run(answer, { scene });
  expect(result.error).toBeNull();
  expect(result).toEqual(run(answer, { scene, isNodeMemory: false }));
});

test("the library recognizes an answer's workload and its run", () => {
  const answer = `import { scripted } from "lightcone/simulation"; import { simulateServices } from "lightcone/services";
const workload = scripted([{ client: "Ann", at: "A", atMs: 0, operation: 1 }]);
const run = simulateServices({ shop: {} });
const isOwn = (client, other) => client === workload.client && other === run;`;
  expect(run(answer, { scene: "isOwn(workload.client, run)" }).outputs).toEqual([
    { kind: "value", text: "true" },
  ]);
});

test("an object that needs a node says so if the scene reads it outside of one", () => {
  const { error } = run("const shop = { state: { id: crypto.randomUUID() } };", { table: "shop" });
  expect(error).toMatchObject({
    cell: "answer",
    message: expect.stringContaining("only while a service runs"),
  });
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
