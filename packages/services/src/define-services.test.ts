import { explore, register, shrink } from "@lightcone/checkers";
import { judgmentText, testService } from "@lightcone/checkers/judge";
import {
  asynchronous,
  crash,
  drop,
  lossy,
  restart,
  scripted,
  selfCheck,
  simulate,
  storyOf,
  sweep,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describeException, thrownOf } from "@lightcone/simulation/parts";
import { describe, expect, test } from "vitest";
import { lastState, model, runOf, servicesIn } from "../test/compiled.ts";
import { defineServices } from "./index.ts";

const profile = `const answering = (value) => () => () => Response.json(value);
  return {
    async front({ report }) {
      const get = async (url) => (await fetch(url, { signal: AbortSignal.timeout(200) })).json();
      const page = await Promise.all([get("http://users/7"), get("http://preferences/7").catch(() => "defaults")]);
      report({ page, atMs: Date.now() });
    },
    users: answering("Ann"),
    preferences: answering("dark"),
  }`;

test("calls go out at once, and their answers continue the code", () =>
  expect(lastState(runOf(profile), "front")).toMatchObject({
    page: ["Ann", "dark"],
    atMs: 20,
    waitsFor: [],
  }));

test("a lost answer ends in a timeout, which the story names by its line", () => {
  const run = runOf(profile, { faults: [drop("preferences", "front", { nth: 1 })] });
  expect(lastState(run, "front")).toMatchObject({
    page: ["Ann", "defaults"],
    atMs: 200,
    resumedAt: "line 4 of test",
  });
  expect(storyOf(run)).toContain(
    'users  receives GET /7 (call 1) from front  sends 200 (call 1) "Ann" to front',
  );
  expect(storyOf(run)).toContain(
    'front  reaches its time limit  continues at line 4 of test  reports page = ["Ann","defaults"], atMs = 200',
  );
});

test("a handler gets the method, URL, headers and body, and an error becomes the status 500", () => {
  const run = runOf(`return {
    async A({ report }) {
      const echo = await fetch("http://b:8080/x?y=1", { method: "put", headers: { Key: "k" }, body: "text" });
      const failed = await fetch(new Request("http://b/fail"));
      report({ echo: [echo.status, echo.headers.get("Seen"), await echo.json()], failed: [failed.ok, failed.status, await failed.text()] });
    },
    B: () => ({ async fetch(request) {
      if (request.url.endsWith("fail")) throw new Error("broken");
      return Response.json([request.method, request.url, request.headers.get("key"), await request.text()], { status: 201, headers: { seen: "yes" } });
    } }),
  }`);
  expect(lastState(run, "A")).toMatchObject({
    echo: [201, "yes", ["PUT", "http://b/x?y=1", "k", "text"]],
    failed: [false, 500, "Error: broken"],
  });
});

test("randomness depends only on the seed and the node", () => {
  const code = `const draw = ({ report }) => report({ drawn: [Math.random(), crypto.randomUUID()] }); return { A: draw, B: draw }`;
  const drawn = (seed, node) => lastState(runOf(code, { seed }), node).drawn;
  expect(drawn(1, "A")).toEqual(drawn(1, "A"));
  expect(drawn(1, "A")[1]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  const all = Array.from({ length: 100 }, (_, seed) => [drawn(seed, "A")[0], drawn(seed, "B")[0]]).flat();
  expect(new Set(all).size).toBe(200);
  expect(all.reduce((sum, one) => sum + one) / 200).toBeCloseTo(0.5, 1);
});

describe("a crash", () => {
  const faults = [crash("A", { atMs: 15, disk: "synced" }), restart("A", { atMs: 16 })];

  test("loses variables and timers, and keeps the store", () => {
    const run = runOf(
      `return { async A({ store, report }) {
        let ticks = 0;
        setTimeout(() => report({ ticks: ++ticks }), 20);
        const starts = ((await store.get("starts")) ?? 0) + 1;
        await store.set("starts", starts);
        await store.set("gone", 1);
        await store.delete("gone");
        report({ starts, keys: await store.keys() });
      } }`,
      { faults },
    );
    expect(lastState(run, "A")).toMatchObject({ starts: 2, ticks: 1, keys: ["starts"] });
  });

  test("loses open calls: a late answer is not taken for that of a new call", () => {
    const run = runOf(
      `return {
        async A({ report }) { report({ echo: await (await fetch("http://b/" + Date.now())).text() }) },
        B: () => (request) => new Response(request.url),
      }`,
      { faults },
    );
    expect(lastState(run, "A").echo).toBe("http://b/16");
  });
});

describe("a mistake ends the run, names its line, and cannot be caught", () => {
  const caught = (statement) =>
    `return { async A({ store, report }) { try {\n${statement}\n} catch {} }, B() {} }`;
  test.each([
    ["an endless loop", caught("while (true) {}"), /line 2 of test: a loop does not end/],
    [
      "an endless loop of promises",
      caught("for (;;) await null"),
      /line 2 of test: promises continue each other/,
    ],
    [
      "a native promise",
      caught("await NativePromise.resolve()"),
      /line 2 of test: it waits for a promise from outside/,
    ],
    [
      "an unknown host",
      caught('await fetch("https://example.com/")'),
      /At node \w+: fetch reaches only the nodes/,
    ],
    [
      "a forgotten await",
      caught('if (!fetch("http://b/").ok) throw 1'),
      /fetch returns a promise, which has no `ok`/,
    ],
    [
      "a loop that forgets its await",
      caught("for (;;) store.get(1)"),
      /line 2 of test: a loop has started over/,
    ],
    ["a binary body", caught("new Response(new Uint8Array([255]))"), /cannot use a binary body/],
    [
      "an error in a listener",
      caught("const one = new AbortController(); one.signal.onabort = () => missing; one.abort()"),
      /missing is not defined/,
    ],
    [
      "a response that is sent twice",
      `return { A: () => void [1, 2].map(() => fetch("http://b/")), B() { const kept = new Response("a"); return () => kept } }`,
      /already been read or sent/,
    ],
    ["a stream", caught('new Response("x").body.getReader()'), /cannot use streams/],
    [
      "an object as a body",
      caught('await fetch("http://b/", { method: "POST", body: {} })'),
      /JSON\.stringify/,
    ],
    ["a Map in the store", caught('await store.set("a", new Map())'), /the store keeps JSON/],
    ["a Set as a fact", caught("report({ seen: new Set() })"), /Report \[\.\.\.seen\]/],
    ["a shared variable", `let n = 0; ${caught("n++")}`, /line 2 of test: it changes `n`/],
    [
      "a shared map",
      `const seen = new Map(); ${caught("seen.set(1, 2)")}`,
      /line 2 of test: it changes `seen`/,
    ],
    [
      "a variable of a factory",
      `const make = () => { const box = {};\nreturn () => { box.n = 1 } }; return { A: make() }`,
      /line 2 of test: it changes `box`/,
    ],
    [
      "a shared instance",
      `const one = new (class { n = 0;\nadd() { this.n++ } })(); return { A() { one.add() }, B() { one.add() } }`,
      /node B, line 2 of test: it changes `this`/,
    ],
    [
      "an unhandled rejection",
      `return { async A() {\nawait fetch("http://b/", { signal: AbortSignal.timeout(1) }) }, B: () => () => new Response("") }`,
      /line 2 of test: nothing handles the rejection “TimeoutError/,
    ],
    [
      "a failed start while a request waits",
      `return { A: () => void fetch("http://b/"), async B() { await new Promise((_, fail) => setTimeout(fail, 50, "no disk")) } }`,
      /nothing handles the rejection “no disk”/,
    ],
    [
      "a bug in a handler",
      `return { A: () => void fetch("http://b/"), B: () => (request) => request.a.b }`,
      TypeError,
    ],
    [
      "a handler without a response",
      `return { A: () => void fetch("http://b/"), B: () => () => {} }`,
      /the handler returned nothing for GET \//,
    ],
    [
      "a call of a node without a handler",
      `return { A: () => void fetch("http://b/"), B() {} }`,
      /has returned no handler/,
    ],
  ])("%s", (_, code, expected) => expect(() => runOf(code)).toThrow(expected));

  test.each([
    'fetch("http://b/", { signal: AbortSignal.timeout(9) })',
    "{ setTimeout(() => {}); await null }",
  ])("a loop that piles up work: %s", { tags: "deep" }, (body) =>
    expect(() => runOf(caught(`for (;;) ${body}`))).toThrow("line 2 of test: a loop has started over"),
  );

  test("a clock in a model without clocks", () =>
    expect(() => runOf(caught("Date.now()"), { model: systemModel({ timing: asynchronous() }) })).toThrow(
      "read a clock",
    ));
});

test("services that are not compiled, and nodes without a service, are refused", () => {
  expect(() => defineServices({ api: () => {} })).toThrow("would use the real network");
  expect(() => runOf(profile, { nodes: 3 })).toThrow('as in nodes: ["front","users","preferences"]');
});

test("explore refuses services", () => {
  const { protocol, nodes } = servicesIn(profile);
  expect(() => explore({ ...protocol }, { nodes, model })).toThrow("explore cannot search services");
});

describe("a retried payment", () => {
  const shop = (remembers) =>
    servicesIn(
      `return {
        async phone() {
          for (let order = 1; order <= 10; order++)
            while (!(await fetch("http://bank/" + order, { signal: AbortSignal.timeout(100) }).catch(() => null)));
        },
        bank({ report }) {
          const paid = [];
          return ({ url }) => {
            if (!${remembers} || !paid.includes(url)) paid.push(url);
            report({ twice: paid.length > new Set(paid).size });
            return new Response("paid");
          };
        },
      }`,
      { always: { "nobody pays twice": (nodes) => nodes.every(({ state }) => !state.twice) } },
    ).protocol;
  const lossyModel = systemModel({
    timing: synchronous({ deltaMs: 30 }),
    links: lossy({ probability: 0.2 }),
  });
  const options = { nodes: ["phone", "bank"], model: lossyModel };

  test("is found, repeats itself, and shrinks to a few events", () => {
    const run = simulate(shop(false), options);
    expect(run.violations).toHaveLength(1);
    expect(selfCheck(run)).toBeNull();
    const { run: small, story } = shrink(run);
    expect(story).toMatch(/bank receives GET \/\d+ \(call \d+\) from phone; it reports twice = true/);
    expect(story).not.toMatch(/waitsFor|resumedAt/);
    expect(small.violations).toHaveLength(1);
    expect(small.metrics.events).toBeLessThan(Math.min(12, run.metrics.events));
  });

  test("is gone once the bank remembers", () => {
    const failing = (protocol) =>
      sweep(protocol, options, { from: 1, count: 30 }).failed["nobody pays twice"].hits;
    expect(failing(shop(false))).toBeGreaterThan(15);
    expect(failing(shop(true))).toBe(0);
  });
});

describe("with clients", () => {
  const store = (write) =>
    servicesIn(`return { async api({ store }) {
      return async (request) => {
        const { f, value } = await request.json();
        if (f === "read") return Response.json((await store.get("value")) ?? null);
        const id = request.headers.get("idempotency-key");
        ${write}
        return Response.json(null);
      };
    } }`).protocol;
  const judged = (write) =>
    testService(store(write), { specification: register, nodes: 1, seeds: 8, harsh: ["crashes", "loss"] });

  test("testService passes a register that recognizes retries", { tags: "deep" }, () => {
    const judgment = judged(
      `if (!(await store.get(id))) await Promise.all([store.set(id, true), store.set("value", value)]);`,
    );
    expect(judgment.passes, judgmentText(judgment)).toBe(true);
  });

  test("testService fails one that does not, and tells the lines", { tags: "deep" }, () => {
    const judgment = judged(`await store.set("value", value);`);
    expect(judgment.passes).toBe(false);
    expect(judgmentText(judgment)).toMatch(/continues at line \d of test/);
  });

  test("an operation with a path is an HTTP request, and an error of the client is a refusal", () => {
    const workload = scripted(
      ["/ok", "/missing"].map((path) => ({
        client: "Ann",
        atMs: path.length * 20,
        at: "A",
        operation: { path },
      })),
    );
    const run = runOf(
      `return { A: () => ({ url }) => new Response(url, { status: url.endsWith("ok") ? 200 : 404 }) }`,
      {
        workload,
      },
    );
    const ends = run.history
      .filter(({ kind }) => kind !== "invoke")
      .map(({ kind, result }) => [kind, result]);
    expect(ends).toEqual([
      ["ok", "http://a/ok"],
      ["fail", "http://a/missing"],
    ]);
  });
});

test.each([
  ["", "onChoice.seed"],
  ['await fetch("http://users/");', "onMessage.Answer"],
])("only the field of an exception names an internal handler: %s", (wait, handler) => {
  const source = `return { async front() { ${wait} null.name; }, users: () => () => Response.json(1) }`;
  const run = runOf(source, { onException: "stop" });
  expect(run.exception).toMatchObject({ node: "front", handler });
  expect(describeException(run.exception)).toContain("the service at node front");
  expect(thrownOf(null, run).during.handler).toBe("the service");
});
