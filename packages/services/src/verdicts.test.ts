import { shrink } from "@lightcone/checkers";
import { judgmentText, testService } from "@lightcone/checkers/judge";
import {
  crash,
  drop,
  merge,
  restart,
  scripted,
  simulate,
  summaryFromJson,
  summaryToJson,
  sweep,
} from "@lightcone/simulation";
import { gapsOfSweep } from "@lightcone/simulation/parts";
import { describe, expect, test } from "vitest";
import { lastState, model, runOf, servicesIn } from "../test/compiled.ts";

const order = { method: "POST", path: "/api/orders" };
const always = { "nodes have names": (nodes) => nodes.every(({ id }) => id !== "") };
const reboot = (node) => [crash(node, { atMs: 400 }), restart(node, { atMs: 800 })];
const shop = (statements) =>
  `return { A: ({ report }) => async (request) => { ${statements}; return new Response("") } }`;
const passes = (words) => ({ passes: true, text: expect.stringMatching(words) });
const fails = (words) => ({ passes: false, text: expect.stringMatching(words) });

function judged(code, scenario = {}, properties = { always }) {
  const { protocol, nodes } = servicesIn(code, properties);
  const common = { nodes, specification: null, mix: [{ operation: order }], recoverMs: 1_000, shrink: false };
  const judgment = testService(protocol, { ...common, seeds: 0, scenarios: { scenario } });
  return { passes: judgment.passes, text: judgmentText(judgment) };
}

test("mayRefuse allows refusals, but not silence", () => {
  const queueing = `return {
    A() { let last = Promise.resolve(); return () => (last = last.then(() => fetch("http://b/"))) },
    B: () => () => new Response("", { status: Math.random() < 0.5 ? 409 : 200 }),
  }`;
  const mayRefuse = ["POST /api"];
  expect(judged(queueing, { mayRefuse })).toEqual(passes("A answered POST /api/orders with 409"));
  expect(judged(queueing, { mayRefuse, faults: [drop("B", "A", { nth: 6 })], calmAtMs: 900 })).toEqual(
    fails("No progress"),
  );
});

test("a pass says if a route was only refused after the faults", () => {
  const mix = [{ operation: order }, { operation: { ...order, method: "GET" } }];
  const scenario = { mix, mayRefuse: ["POST /api"], faults: reboot("A") };
  const stuck = shop(
    `if (request.method === "POST" && performance.now() > 400) return new Response("", { status: 503 })`,
  );
  expect(judged(stuck, scenario)).toEqual(
    passes("In 2 runs, no POST /api/orders succeeded after the faults"),
  );
  expect(judged(shop(""), scenario).text).not.toContain("mayRefuse");
});

test("a test of progress alone can pass or fail, and a pass says that no answer was checked", () => {
  const scenario = { faults: reboot("A") };
  const stuck = shop("if (performance.now() > 400) await new Promise(() => {})");
  expect(judged(shop(""), scenario, {})).toEqual(passes("no answer was checked"));
  expect(judged(stuck, scenario, {})).toEqual(fails("No progress"));
  expect(judged(shop(""), { wrongHistory: () => null }, {}).text).not.toContain("no answer was checked");
});

test.each([
  ["generated", {}],
  [
    "scripted",
    { workload: scripted([{ client: "c1", atMs: 0, at: "api2", operation: order }], { retries: 99 }) },
  ],
])("%s clients ask only the nodes of the entry service, also in a shrunk run", (_, clients) => {
  const code = `return {
    api({ report }) {
      const counts = {};
      return ({ headers }) => {
        const key = headers.get("idempotency-key");
        report({ tries: (counts[key] = (counts[key] ?? 0) + 1) });
        return new Promise(() => {});
      };
    },
    db: () => () => new Response(""),
  }`;
  const { protocol } = servicesIn(code, {
    always: { few: (all) => all.every(({ state }) => !(state.tries > 2)) },
  });
  const options = {
    nodes: ["db", "api1", "api2"],
    specification: null,
    mix: [{ operation: order }],
    harsh: [],
  };
  for (const shrinks of [false, true]) {
    const [{ reason, shows }] = testService(protocol, { ...options, ...clients, shrink: shrinks }).findings;
    const { envelopes, nodes } = shows.data;
    expect(reason).toBe("few");
    expect(new Set(envelopes.map(({ to }) => nodes[to]))).toEqual(new Set(["api1", "api2"]));
  }
});

test("each route must succeed", () => {
  const mix = [{ operation: order }, { operation: { ...order, path: "/api/carts" }, weight: 4 }];
  const code = shop(`if (request.url.endsWith("orders")) return new Response("", { status: 404 })`);
  expect(judged(code, { mix })).toEqual(fails("POST /api/orders with 404"));
});

test("errors are counted and quoted in passes and failures", () => {
  const throwing = (share) => shop(`if (Math.random() < ${share}) throw new Error("no order " + Date.now())`);
  const quoted = /Errors: A threw “Error: no order \d+”[^;]*\(\d+ times\)\./;
  expect(judged(throwing(0.15))).toEqual(passes(quoted));
  expect(judged(throwing(1))).toEqual(fails(quoted));
});

test("the exception of a property is not blamed on the service", () => {
  const careless = { always: { full: ([a]) => a.up || a.state.cart.length > 0 } };
  expect(judged(shop(""), { faults: reboot("A") }, careless)).toEqual(
    fails("a property (at node A )?throws"),
  );
});

test("loaded services meet failed connections, which are not bugs", () => {
  const services = (caller) => `return { A() { ${caller} }, B: () => () => new Response("") }`;
  const scenario = { faults: reboot("B") };
  expect(judged(services(`return () => fetch("http://b/")`), scenario)).toEqual(
    passes("TypeError: fetch failed"),
  );
  const polling = services(`setInterval(() => fetch("http://b/"), 99); return () => new Response("")`);
  expect(judged(polling, scenario)).toEqual(fails("nothing handles the rejection “TypeError: fetch failed"));
  expect(judged(polling, scenario, { always, crashes: "machine" }).passes).toBe(true);
});

test("loaded services have a realistic date, in testService as in simulate", () => {
  const code = `return { A({ report }) { report({ year: new Date().getUTCFullYear() }); return () => new Response("") } }`;
  expect(judged(code, {}, { always: { "it is 2025": ([a]) => a.state.year === 2025 } }).passes).toBe(true);
  const yearWith = (options) =>
    lastState(simulate(servicesIn(code, options).protocol, { nodes: 1, model }), "A").year;
  expect([yearWith({}), yearWith({ startDate: "2031-05-06" })]).toEqual([2025, 2031]);
});

describe("a fact", () => {
  const atMostOne = (fact) => ({ always: { once: ([a]) => (a.state[fact] ?? 0) <= 1 } });
  const counting = (lasting) => `return { A({ report }) {
    report(({ starts = 0 }) => ({ starts: starts + 1 }), { lasting: ${lasting} });
    return () => new Response("");
  } }`;

  test("is named if a crash erased it, and survives if it is lasting", () => {
    const scenario = { faults: reboot("A") };
    expect(judged(counting(false), scenario, atMostOne("starts"))).toEqual(
      passes("“starts”, which a crash erased"),
    );
    expect(judged(counting(true), scenario, atMostOne("starts"))).toEqual(fails("“once” is violated"));
  });

  test("is named if nobody reported it", () => {
    expect(judged(counting(true), {}, atMostOne("strats"))).toEqual(fails("“strats”. Did you mean “starts”"));
    expect(judged(shop(""), {}, atMostOne("starts"))).toEqual(fails("No node reported “starts”"));
    const both = { always: { once: ([a]) => a.state.starts === 1 && !a.state.isBroken } };
    expect(judged(counting(true), {}, both)).toEqual(passes("“isBroken”, which no node reported"));
  });

  test.each([
    (nodes) => nodes.filter(({ name }) => name === "A").every(({ state }) => state.starts <= 1),
    (nodes) => (nodes.find(({ id }) => id === "a")?.state.starts ?? 0) <= 1,
  ])("is not tested by a property that selects no node %#", (once) => {
    const blind = { always: { once } };
    expect(judged(counting(true), {}, blind)).toEqual(fails("the state of no node"));
    expect(judged(counting(true), { wrong: () => null }, blind)).toEqual(passes("No property read “starts”"));
    const { protocol, nodes } = servicesIn(counting(true), blind);
    const summary = summaryFromJson(summaryToJson(sweep(protocol, { nodes, model }, { from: 1, count: 2 })));
    expect(gapsOfSweep(summary)).toEqual([expect.stringContaining("the state of no node")]);
  });

  test.each([
    {},
    { always: { survives: () => true } },
    { always: { idle: ([a]) => a.state.waitsFor.length === 0 } },
    { always: { clean: ([a]) => !Object.keys(a.state).includes("error") } },
    { always: { clean: ([a]) => !Object.hasOwn(a.state, "error") } },
    { onStep: { quiet: (_, { kind }) => kind !== "timer" } },
  ])("need not be read by a test of something else %#", (properties) =>
    expect(judged(counting(true), {}, properties)).toEqual(passes("✓")),
  );

  test.each([
    { eventually: { "all are up again": { withinMs: 1000, holds: (nodes) => nodes.every(({ up }) => up) } } },
    { always: { few: (nodes) => nodes.filter((node) => !node.up).length <= 1 } },
    { always: { few: (nodes) => nodes.map((node) => ({ ...node })).filter(({ up }) => !up).length <= 1 } },
  ])("need not be read by a property that reads `up` %#", (properties) => {
    expect(judged(counting(true), { faults: reboot("A") }, properties)).toEqual(passes("✓"));
    const { protocol, nodes } = servicesIn(counting(true), properties);
    expect(gapsOfSweep(sweep(protocol, { nodes, model }, { from: 1, count: 2 }))).toEqual([]);
  });

  test("need not be read if the only property is that all nodes are up", () => {
    const allUp = { always: { up: (nodes) => nodes.every((node) => node.up) } };
    expect(judged(counting(true), {}, allUp)).toEqual(passes("✓"));
  });

  test("does not hide that a property about `up` is violated, or selects no node", () => {
    const allUp = (name) => ({
      always: { up: (nodes) => nodes.every((node) => node.id !== name || node.up) },
    });
    const scenario = { faults: reboot("A") };
    expect(judged(counting(true), scenario, allUp("A"))).toEqual(fails("“up” is violated"));
    expect(judged(counting(true), scenario, allUp("a"))).toEqual(fails("the state of no node"));
  });

  test("need not be read in every run of a sweep", () => {
    const summaryOf = (holds, from) => {
      const { protocol, nodes } = servicesIn(counting(true), { always: { holds } });
      return sweep(protocol, { nodes, model }, { from, count: 1 });
    };
    const blind = summaryOf((nodes) => nodes.length > 0, 1);
    const seeing = summaryOf(([a]) => a.up, 2);
    expect(gapsOfSweep(blind)).toHaveLength(1);
    expect([merge(blind, seeing), merge(seeing, blind)].flatMap(gapsOfSweep)).toEqual([]);
  });

  test("cannot be read from the node in place of its state", () => {
    const careless = { always: { once: ([a]) => (a.starts ?? 0) <= 1 } };
    expect(judged(counting(true), {}, careless)).toEqual(fails("read node.state.starts, not node.starts"));
  });

  test("leaves a gap in a sweep, also in one with several parts", () => {
    const { protocol, nodes } = servicesIn(shop(""), atMostOne("starts"));
    const part = (from, count) =>
      summaryFromJson(summaryToJson(sweep(protocol, { nodes, model }, { from, count })));
    expect(merge(part(1, 1), part(2, 2))).toEqual(part(1, 3));
    expect(gapsOfSweep(part(1, 3))).toEqual([expect.stringContaining("“starts”")]);
  });

  function runWith(statements, holds) {
    const code = `return { A({ report }) { ${statements} } }`;
    const { protocol, nodes } = servicesIn(code, { always: { holds: ([a]) => holds(a.state) } });
    return simulate(protocol, { nodes, model });
  }

  test.each([
    "NaN",
    "-Infinity",
    "undefined",
    "new Map()",
    "new Date(NaN)",
    "{ toJSON: () => NaN }",
    "() => 1",
    "/a/",
    "new Error()",
  ])("may contain %s, unless a property reads that value", (value) => {
    const code = `report({ a: { b: [${value}, ${value}], count: 2 } })`;
    expect(runWith(code, ({ a }) => a.b.length === a.count).violations).toEqual([]);
    expect(() => runWith(code, ({ a }) => a.b[1] !== 1)).toThrow("a.b[1]");
    expect(() => runWith(code, (state) => structuredClone(state).a.b[0] !== 1)).toThrow("a.b[0]");
  });

  test.each(["1n", "new Set()", "loop", "Object.assign(new Error(), { loop })"])("cannot be %s", (value) => {
    const code = `const loop = []; loop.push(loop); report({ a: ${value} })`;
    expect(() => runWith(code, () => true)).toThrow("facts are copied as JSON");
  });

  test("with a lost value is shown as JSON has it, and can be replaced but not used", () => {
    const start = "report({ best: Infinity, error: new Error(), f() {} });";
    const isSmall = ({ best }) => best < 9;
    expect(
      lastState(
        runWith(start, () => true),
        "A",
      ),
    ).toMatchObject({ best: null, error: {}, f: null });
    expect(runWith(`${start} report(() => ({ best: 3 }))`, isSmall).violations).toEqual([]);
    expect(() => runWith(`${start} report(({ best }) => ({ best: best + 1 }))`, isSmall)).toThrow(
      "best from Infinity",
    );
  });

  test("with a lost value is refused after a restart only if it is lasting", () => {
    const service = (lasting) => `return { A({ report }) {
      report(performance.now() < 400 ? { best: NaN } : { isBack: true }, { lasting: ${lasting} });
      return () => new Response("");
    } }`;
    const invariants = {
      small:
        () =>
        ({ after }) =>
          !after.isBack || !(after.best > 9),
    };
    const scenario = { faults: reboot("A"), invariants };
    expect(judged(service(false), scenario)).toEqual(passes("a crash erased"));
    expect(judged(service(true), scenario)).toEqual(fails("best from NaN"));
  });

  test("can be a date or a URL, which becomes its text", () => {
    const run = runOf(`return { A: ({ report }) => report({ a: [new Date(0), new URL("http://b")] }) }`);
    expect(lastState(run, "A").a).toEqual(["1970-01-01T00:00:00.000Z", "http://b/"]);
  });

  test("can be cloned with its state, also late in a run", () => {
    const scenario = { faults: reboot("A") };
    const once = ([a]) => structuredClone(a.state).starts <= 1;
    expect(judged(counting(true), scenario, { always: { once } })).toEqual(fails("“once” is violated"));
    expect(judged(counting(false), scenario, { always: { once } })).toEqual(passes("a crash erased"));

    function crashesOnce() {
      let crashes = 0;
      return ({ up, after }) => up || (++crashes === 1 && structuredClone(after).starts === 1);
    }
    expect(judged(counting(true), { ...scenario, invariants: { crashesOnce } }).passes).toBe(true);

    const eventually = { once: { afterMs: 500, withinMs: 1, holds: once } };
    const { protocol, nodes } = servicesIn(counting(true), { eventually });
    expect(simulate(protocol, { nodes, model })).toMatchObject({ violations: [], undecided: [] });
  });

  test("does not turn from undefined into null", () => {
    const run = runOf(`return { A({ report }) { report({ a: 1 }); report({ a: undefined }) } }`);
    expect(lastState(run, "A")).not.toHaveProperty("a");
  });
});

describe("an eventually property", () => {
  const sending = (condition) => shop(`report({ isSent: ${condition} })`);
  const within = (withinMs) => ({
    eventually: { sent: { withinMs, holds: ([a]) => a.state.isSent === true } },
  });
  const scenario = { faults: reboot("A") };

  test("gets its time after the faults, even beyond the usual end", () => {
    expect(judged(sending("performance.now() > 3100"), scenario, within(3_000)).passes).toBe(true);
    expect(judged(sending("performance.now() < 400"), scenario, within(3_000))).toEqual(
      fails("between 801 ms and its deadline at 3801 ms"),
    );
  });

  test("or another one must be decided", () => {
    expect(judged(sending(false), { untilMs: 900 }, within(3_000))).toEqual(
      fails("before the deadline of “sent”"),
    );
    expect(judged(sending(false), { progress: false }, {})).toEqual(fails("No property was decided"));
  });
});

test.each([
  [307, "/new", "POST a 7 5"],
  [303, "/new", "GET a 7 "],
  [308, "http://b/new", "POST b 7 5"],
  [302, "http://elsewhere/", "moved"],
])("a client sends its headers, and gets an answer after %i to %s", (status, location, result) => {
  const code = `const serve = ({ self }) => async (request) => request.url.endsWith("/new")
      ? new Response([request.method, self.toLowerCase(), request.headers.get("x-tenant"), await request.text()].join(" "))
      : new Response("moved", { status: ${status}, headers: { location: "${location}" } });
    return { A: serve, B: serve }`;
  const operation = { ...order, headers: { "X-Tenant": "7" }, body: 5 };
  const run = runOf(code, { requests: [{ client: "Ann", atMs: 1, at: "A", operation }] });
  expect(run.history.at(-1)).toMatchObject({ kind: "ok", result });
});

test("a crash leaves the last confirmed value of a key that is overwritten again and again", () => {
  const code = `return { async A({ store, report }) {
    const found = await store.get("n");
    if (found) return report({ found, other: await store.get("other") });
    await store.set("other", "kept");
    for (let n = 1; ; n++) { await store.set("n", n); report({ confirmed: n }, { lasting: true }) }
  } }`;
  for (let atMs = 100; atMs < 120; atMs++) {
    const faults = [crash("A", { atMs, disk: "synced" }), restart("A", { atMs: 150 })];
    const { found, confirmed, other } = lastState(runOf(code, { faults }), "A");
    expect([confirmed, confirmed + 1]).toContain(found);
    expect(other).toBe("kept");
  }
});

test("stories tell only the timeouts that had an effect", () => {
  const code = `return { async A({ report }) {
      await fetch("http://b/", { signal: AbortSignal.timeout(500) });
      await fetch("http://b/never", { signal: AbortSignal.timeout(900) }).catch(() => {});
      report({ hasGivenUp: true });
    },
    B: () => ({ url }) => url.endsWith("never") ? new Promise(() => {}) : new Response(""),
  }`;
  const properties = { always: { patient: (nodes) => nodes.every(({ state }) => !state.hasGivenUp) } };
  const { protocol, nodes } = servicesIn(code, properties);
  const { story } = shrink(simulate(protocol, { nodes, model }));
  for (const text of [story, judged(code, { workload: null }, properties).text])
    expect(text.match(/.*reaches its time limit.*/g)).toEqual([expect.stringContaining("line 3 of test")]);
});

test("a verdict tells both calls that changed a fact, but not how a client found the entry", () => {
  const code = `return {
    A: () => () => fetch("http://b/charge", { method: "POST" }),
    B: ({ store, report }) => async () => {
      const charges = ((await store.get("charges")) ?? 0) + 1;
      await store.set("charges", charges);
      await store.set("isOpen", true);
      report({ charges });
      return new Response("");
    },
  }`;
  const requests = [10, 200].map((atMs) => ({ client: `c${atMs}`, atMs, at: "B", operation: order }));
  const properties = { always: { once: ([, b]) => (b.state.charges ?? 0) <= 1 } };
  const { text } = judged(code, { workload: scripted(requests, { retries: 3 }) }, properties);
  expect(text.match(/\w+ → B: \w+ \S+/g), text).toEqual(["A → B: POST /charge", "A → B: POST /charge"]);
  expect(text).not.toContain("redirectTo");
  expect(text).not.toContain("No property read");
});
