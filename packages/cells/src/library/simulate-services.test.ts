import { executeChain } from "../runtime/index.ts";
import { beforeAll, expect, test } from "vitest";
import { library } from "./library.ts";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services"]));

const imports = `import { simulateServices } from "lightcone/services"; import { crash, drop, restart } from "lightcone/simulation";
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const ann = (operation, atMs = 0) => ({ client: "Ann", operation, atMs });
`;

const run = (source, budget = 10_000) =>
  executeChain(
    { chain: [{ id: "a", source: imports + source }], seed: 1, budget },
    { library, realm: globalThis },
  );

function scene(source) {
  const { error, outputs } = run(source);
  expect(error).toBeNull();
  const { appearance, events, states, nodes } = outputs.at(-1).shown.data;
  expect(appearance.mistakes).toBeUndefined();
  return {
    captions: appearance.narration.map(({ text }) => text),
    labels: appearance.labels?.filter((label) => label !== null),
    warnings: (appearance.warnings ?? []).map(({ message, hint }) => `${message} ${hint}`),
    fields: appearance.views.parts,
    stateOf: (name) => states[events.findLast(({ node }) => nodes[node] === name).after],
  };
}

test("a scene shows what was read and written", () => {
  const { captions, labels, fields, stateOf } = scene(`
async function like() {
  const response = await fetch("http://database/likes");
  await fetch("http://database/likes", { method: "PUT", body: String((await response.json()) + 1) });
  return "thanks";
}
const database = {
  state: { likes: 4, _writes: 0 },
  "GET /likes": ({ state }) => state.likes,
  "PUT /likes"({ state, body }) { state.likes = body; state._writes++; },
};
simulateServices({ app: { "POST /like": like }, database }, { requests: [ann("POST /like")] })`);
  expect(labels).toEqual(["GET /likes", "4", "PUT /likes: 5", "OK", "thanks"]);
  expect(captions).toEqual([
    "Ann sends “POST /like” to the app.",
    "Ann's request reaches the app. The app sends “GET /likes” to the database.",
    "The database answers “4”.",
    "The app sends “PUT /likes: 5” to the database.",
    "The database answers the app. Now likes: 5.",
    "Ann reads “thanks”.",
  ]);
  expect(fields).toEqual([
    ["likes", 4],
    ["waits for", "database"],
    ["likes", 5],
  ]);
  expect(stateOf("database")).toMatchObject({ likes: 5, _writes: 1 });
});

test("a route gets the parts of its request, which goes to the node that it names", () => {
  const { stateOf } = scene(`simulateServices({ shop: {}, stock: {
  async "POST /parcels/:id"({ request, params, query, body, state }) {
    Object.assign(state, { params, query, body, text: await request.text() });
  },
} }, { requests: [{ client: "Ann", at: "stock", operation: 'POST /parcels/a%20b/?fast=1 { "to": 7 }' }] })`);
  expect(stateOf("stock")).toMatchObject({
    params: { id: "a b" },
    query: { fast: "1" },
    body: { to: 7 },
    text: '{ "to": 7 }',
  });
});

test.each([
  ['() => "done"', "Ann reads “done”."],
  ["async () => 0", "Ann reads “0”."],
  ["() => 0 / 0", "Ann reads “NaN”."],
  ["() => {}", "Ann gets an empty answer."],
  ["() => ({ ids: new Set([1, 2]) })", "Ann reads “{ids: [1, 2]}”."],
  ['() => new Response("plain")', "Ann reads “plain”."],
  ['() => new Response("{", { headers: { "content-type": "application/json" } })', "Ann reads “{”."],
  ['() => Response.json("sold out", { status: 409 })', "Ann gets the error “sold out”."],
  ["() => new Response(null, { status: 502 })", "Ann gets the error “502”."],
  ['() => { throw new Error("no luck"); }', "Ann gets the error “Error: no luck”."],
  ["() => new Promise(() => {})", "Ann has had no answer, and gives up."],
])("a client of the route %s gets an answer that makes sense", (route, caption) => {
  const { captions } = scene(
    `simulateServices({ shop: { "POST /a": ${route} } }, { requests: [ann("POST /a")] })`,
  );
  expect(captions.at(-1)).toBe(caption);
});

const calling = (code, bank, options = "") =>
  scene(
    `simulateServices({ shop: { async "POST /a"() { ${code} } }, bank: ${bank} }, { requests: [ann("POST /a")], ${options} })`,
  );

test("a wrong path or method is refused with its reason", () => {
  const { captions } = calling(
    'await fetch("http://bank/charge"); await fetch("http://bank/charges");',
    '{ "POST /charges"() {} }',
  );
  expect(captions).toContain(
    "The bank refuses with the status 404: “there is no /charge; try POST /charges”.",
  );
  expect(captions).toContain("The bank refuses with the status 405: “/charges takes POST, not GET”.");
});

test("a route for GET answers HEAD without a body, unless HEAD has its own", () => {
  const { captions, labels } = calling(
    `const head = (path) => fetch("http://bank/" + path, { method: "HEAD" });
    const [a, b, c] = [await head("a"), await head("b"), await head("c")];
    return [a.status, a.headers.get("content-length"), a.headers.get("content-type"), await a.text(), b.status, c.status];`,
    '{ "GET /a": () => "é", "GET /b": () => 1, "HEAD /b"() {}, "POST /c"() {} }',
  );
  expect(captions.at(-1)).toBe('Ann reads “[200, "4", "application/json", "", 204, 405]”.');
  expect(labels.slice(0, 2)).toEqual(["HEAD /a", "OK"]);
  const direct = scene('simulateServices({ shop: { "GET /a": () => 1 } }, { requests: [ann("HEAD /a")] })');
  expect(direct.captions.at(-1)).toBe("Ann gets an empty answer.");
});

test.each([
  ["GET /files/*", '"*" is a pattern'],
  ["GET /files/*.png", '"*.png" is a pattern'],
  ["GET /p/{id}", '"{id}" is a pattern'],
  ["GET /p/[id]", '"[id]" is a pattern'],
  ["GET /p/img-:id", '"img-:id" is a pattern'],
  ["GET /p/:id.json", '":id.json" is more than the name of a parameter'],
  ["GET /p/:from-:to", '":from-:to" is more than the name of a parameter'],
  ["GET /p/:rest+", '":rest+" is more than the name of a parameter'],
  ["GET /p/:id/:id", 'Two parameters are called ":id"'],
  ["GET /p/../q", 'No address keeps ".."'],
  ["GET /p/:id?", "without a query"],
  ["GET /p?a=1", "without a query"],
  ["get /p", "a method in capitals"],
  ["* /p", "a method in capitals"],
  ["ALL /p", "one route for each method"],
  ["POSTT /p", "No call can have the method POSTT"],
  ["TRACE /p", "No call can have the method TRACE"],
])("the key %s is refused by name, also if start returns it", (key, advice) => {
  const table = `{ "${key}": () => 1 }`;
  for (const bank of [table, `{ start: () => (${table}) }`]) {
    const { error } = run(`simulateServices({ bank: ${bank} })`);
    expect(error.message).toContain(`"${key}"`);
    expect(error.message).toContain(advice);
  }
});

test("ordinary keys are accepted", () => {
  const keys = [
    "GET /",
    "GET /a.json",
    "POST /jobs:cancel",
    "GET /:user-id/:имя",
    "GET /Items(1)",
    "GET /%2A",
  ];
  expect(calling("", `{ ${keys.map((key) => `"${key}"() {}`).join()} }`).warnings).toEqual([]);
});

test.each(["", "await sleep(5);"])("a route sends the Response that it throws %s", (before) => {
  const { captions, warnings } = calling(`${before} throw Response.json("sold out", { status: 409 });`, "{}");
  expect(warnings).toEqual([]);
  expect(captions.at(-1)).toBe("Ann gets the error “sold out”.");
});

test("a route can throw the answer of another service, whose status stays", () => {
  const { captions } = calling(
    'return (await fetch("http://bank/a")).status;',
    `{ async "GET /a"() { throw await fetch("http://bank/b"); }, "GET /b"() { throw new Response("", { status: 402 }); } }`,
  );
  expect(captions.at(-1)).toBe("Ann reads “402”.");
});

test("a handler's thrown Response becomes the status 500 as in Node, with a warning", () => {
  const { captions, warnings } = calling(
    'return (await fetch("http://bank/a")).status;',
    '() => () => { throw new Response("", { status: 409 }); }',
  );
  expect(warnings).toEqual([expect.stringContaining('The service "bank" throws a Response for GET /a')]);
  expect(captions.at(-1)).toBe("Ann reads “500”.");
});

test("a cell's call without a signal outlasts the limits of Node", () => {
  const { captions } = calling(
    'return fetch("http://bank/a").catch(() => "failed");',
    '{ "GET /a": () => 1 }',
    'patienceMs: 3_600_000, faults: [crash("bank", { atMs: 1 })]',
  );
  expect(captions.at(-1)).toBe("Ann has had no answer, and gives up.");
});

test.each(['"POST /a"', '{ method: "POST", path: "/a" }'])(
  "clients in any script send %s with keys of their own",
  (operation) => {
    const keyOf = (client) =>
      scene(`simulateServices(
        { shop: { "POST /a": ({ request, state }) => (state.key = request.headers.get("Idempotency-Key")) } },
        { requests: [{ client: "${client}", operation: ${operation} }] })`).stateOf("shop").key;
    expect(["Zoë 5%", "Łukasz", "%C5%81ukasz"].map(keyOf)).toEqual([
      "Zoë 5%-1",
      "%C5%81ukasz-1",
      "%25C5%2581ukasz-1",
    ]);
    for (const name of ["Анна", "דנה", "美咲", "🦊"])
      expect(decodeURIComponent(keyOf(name))).toBe(`${name}-1`);
  },
);

test("services in any script get calls, and redirect clients", () => {
  const { captions, warnings } = scene(`simulateServices({
  Магазин: { "GET /a": () => Response.redirect("http://銀行/b") },
  銀行: { "GET /b": () => fetch("http://bücher/c").then((response) => response.json()) },
  bücher: { "GET /c": () => 7 },
}, { requests: [ann("GET /a")] })`);
  expect(captions.at(-1)).toBe("Ann reads “7”.");
  expect(warnings).toEqual([]);
});

test("a name that cannot be a host does no harm if its service only makes calls", () => {
  const phone = '{ start: () => fetch("http://shop/a").then(() => {}) }';
  const { labels, warnings } = scene(
    `simulateServices({ "my phone": ${phone}, shop: { "GET /a": () => 7 } })`,
  );
  expect(labels).toEqual(["GET /a", "7"]);
  expect(warnings).toEqual([]);
  expect(scene('simulateServices({ "web shop": { "GET /a"() {} } })').warnings).toEqual([
    expect.stringContaining('"web shop" cannot be a host'),
  ]);
});

test("a workload's request for such a name ends the run with the reason", () => {
  const { error } =
    run(`import { defineServices } from "lightcone/services"; import { scripted, simulate, steady } from "lightcone/simulation";
const workload = scripted([{ ...ann({}), at: "web shop" }]);
simulate(defineServices({ shop: () => () => new Response() }), { nodes: ["web shop"], workload, model: steady({ latencyMs: 1 }) })`);
  expect(error.message).toContain('"web shop" cannot be a host');
});

test("labels keep long numbers, and give the size of large answers, which a slow link delays", () => {
  const { labels, captions } = calling(
    'await fetch("http://bank/id"); await fetch("http://bank/all"); return performance.now() > 4_100;',
    `{ "GET /id": () => new Response('{"id":9007199254740993}'), "GET /all": () => Array(20_500).fill(1) }`,
    "bytesPerMs: 10",
  );
  expect(labels).toEqual(["GET /id", "{id: 9007199254740993}", "GET /all", "41 kB", "true"]);
  expect(captions).toContain("The bank answers with 41 kB of data.");
});

test("a shortened label splits neither an emoji nor a number with an exponent", () => {
  const { labels } = calling(
    'await fetch("http://bank/face"); await fetch("http://bank/debt"); return 1;',
    `{ "GET /face": () => "x".repeat(34) + "😀😀", "GET /debt": () => "Ann owes the bank all of " + 2 ** 75 }`,
  );
  expect([labels[1], labels[3]]).toEqual([`${"x".repeat(34)}…`, "Ann owes the bank all of 3.7778…e+22"]);
});

test("a slow route shows its change, and a caller's timeout is told", () => {
  const { captions } = calling(
    'await fetch("http://bank/charges", { method: "POST", signal: AbortSignal.timeout(500) }).catch(() => {});',
    '{ state: { paid: 0 }, async "POST /charges"({ state }) { await sleep(2_000); state.paid += 20; return "paid"; } }',
  );
  expect(captions.slice(2)).toEqual([
    "The bank gets “POST /charges”, and does not answer yet.",
    "The shop is still without an answer from the bank, and gives up on a call.",
    "Ann gets an empty answer.",
    "The bank answers “paid”. Now paid: 20.",
  ]);
});

test("start runs before the first request, and its timers change the state", () => {
  const { captions } = scene(`
async function startShop() {
  const host = await (await fetch("http://catalog/host")).json();
  return () => host;
}
simulateServices({
  shop: { start: async () => ({ "GET /host": await startShop() }) },
  catalog: {
    state: { host: "stock" },
    start({ state, say }) {
      setTimeout(() => (state.host = "depot"), 5_000);
      setTimeout(() => say("Nobody tells the shop."), 6_000);
    },
    "GET /host": ({ state }) => state.host,
  },
}, { requests: [ann("GET /host", 125_000)] })`);
  expect(captions).toEqual([
    "The shop sends “GET /host” to the catalog.",
    "The catalog answers “stock”.",
    "The catalog now has host: depot.",
    "Nobody tells the shop.",
    "After 2 minutes and 5 seconds, Ann sends “GET /host” to the shop.",
    "Ann reads “stock”.",
  ]);
});

const bank = `{ state: { charges: [] }, start() { let calls = 0; return { "POST /charges": ({ state }) => [state.charges.push(20), ++calls] }; } }`;

test("a restart keeps the state, and erases the variables of start", () => {
  const { captions } = scene(`simulateServices({ bank: ${bank} }, {
  requests: [0, 100, 400].map((atMs) => ann("POST /charges", atMs)),
  faults: [crash("bank", { atMs: 200 }), restart("bank", { atMs: 300 })],
})`);
  expect(captions.filter((text) => text.startsWith("Ann reads"))).toEqual(
    ["[1, 1]", "[2, 2]", "[3, 1]"].map((result) => `Ann reads “${result}”.`),
  );
});

test("checks see the state of a node that is down at the end", () => {
  const { stateOf } = scene(
    `simulateServices({ bank: ${bank} }, { requests: [ann("POST /charges")], faults: [crash("bank", { atMs: 200 })] })`,
  );
  expect(stateOf("bank").charges).toEqual([20]);
});

test("of 80 similar calls only the first get captions, and the one that differs", () => {
  const { captions } = calling(
    'for (let n = 1; n <= 80; n++) await fetch("http://bank/status/" + n);',
    '{ state: { calls: 0 }, "GET /status/:n": ({ state }) => (++state.calls < 80 ? "not yet" : "paid") }',
  );
  expect(captions.length).toBeLessThan(12);
  expect(captions).toContain("The bank answers “paid”. Now calls: 80.");
});

test("a view replaces the cards for which it has fields", () => {
  const view =
    'view: (_, { self, states }) => (self === "shop" ? { owes: "✗ " + states.bank.paid } : undefined)';
  const { fields } = calling("", "{ state: { paid: 20 } }", view);
  expect(fields).toEqual([
    ["owes", "✗ 20"],
    ["paid", 20],
  ]);
});

test("the label of a scene replaces only the labels for which it has a text", () => {
  const { labels } = scene(`simulateServices(
  { shop: { "GET /a": () => Response.json("sold out", { status: 409 }) } },
  { requests: [ann("GET /a")] },
).drawn({ label: ({ type }) => (type === "Request" ? "one lamp" : undefined) })`);
  expect(labels).toEqual(["one lamp", "error: sold out"]);
});

test("a run uses the budget of its cell", () => {
  const { error } = run("simulateServices({ clock: { start: () => setInterval(() => {}, 1) } })", 1_000);
  expect(error.kind).toBe("budget");
});

test.each([
  ["{}", "needs services by their names"],
  ["{ shop: 7 }", 'The service "shop" must be a table of routes'],
  ['{ "web shop": {} }, { requests: [ann("GET /a")] }', '"web shop" cannot be a host'],
  ['{ shop: { "get /a"() {} } }', 'has "get /a", which is not a route'],
  ['{ shop: { "GET /a": 7 } }', 'The route "GET /a" of "shop" must be a function'],
  ["{ shop: { state: { seen: new Set() } } }", "which would change seen"],
  ["{ shop: { state: { waitsFor: 1 } } }", "already has the field waitsFor"],
  ["{ shop: {} }, { latency: 5 }", 'did you mean "latencyMs"'],
  ["{ shop: {} }, { latencyMs: -5 }", "simulateServices({ latencyMs }) is -5"],
  [
    '{ shop: {} }, { requests: [{ client: "Ann" }] }',
    "Request 1 of simulateServices needs a client and an operation",
  ],
  ['{ shop: {} }, { requests: [ann("buy")] }', 'the operation "buy" is not a request'],
  ['{ shop: {} }, { requests: [ann("GET /a b")] }', "has a body"],
  ['{ shop: { "GET /a": () => sleep } }, { requests: [ann("GET /a")] }', "GET /a returned a function"],
  ['{ shop: { "GET /a": () => [sleep(1)] } }, { requests: [ann("GET /a")] }', "contains a promise"],
  ['{ shop: { "GET /a": ({ say }) => say(1) } }, { requests: [ann("GET /a")] }', "say needs a text"],
])("simulateServices(%s) says what is wrong", (given, message) => {
  expect(run(`simulateServices(${given})`).error.message).toContain(message);
});
