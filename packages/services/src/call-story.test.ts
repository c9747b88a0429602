/** The story that `judgmentText` prints for services that call each other, and report only the harm. */
import { judgmentText, testService } from "@lightcone/checkers/judge";
import {
  asynchronous,
  clog,
  constant,
  crash,
  crashRecovery,
  delay,
  drop,
  links,
  pause,
  perfectClocks,
  restart,
  scripted,
  systemModel,
} from "@lightcone/simulation";
import { expect, test } from "vitest";
import { servicesIn } from "../test/compiled.ts";

const model = systemModel({
  timing: asynchronous(),
  clocks: perfectClocks,
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  failures: crashRecovery({ f: 1 }),
});

function storyOf(code, scenario, nodes) {
  const always = { "no harm is done": (all) => all.every(({ state }) => !state.isWrong) };
  const services = servicesIn(code, { always, crashes: "process" });
  const options = { nodes: nodes ?? services.nodes, model, specification: null, shrink: false, seeds: 0 };
  const scenarios = { scenario: { workload: null, ...scenario } };
  const text = judgmentText(testService(services.protocol, { ...options, recoverMs: 5_000, scenarios }));
  expect(text).toContain("“no harm is done” is violated");
  return text.split("Events that led to it:\n")[1].match(/(?<=^ {4}).*/gm);
}

test("the story of an expired lease has both grants of the lock", () => {
  const lease = `return {
    api: () => async () => {
      await fetch("http://db/lock", { method: "POST" });
      const last = await (await fetch("http://db/last")).json();
      return fetch("http://db/last", { method: "PUT", body: String(last + 1) });
    },
    db({ report }) {
      let token = 0, until = 0, last = 0;
      return async (request) => {
        if (request.method === "GET") return Response.json(last);
        if (request.method === "POST") {
          if (Date.now() < until) throw new Error("busy");
          until = Date.now() + 500;
          return Response.json({ token: ++token });
        }
        const number = await request.json();
        if (number <= last) report({ isWrong: true });
        return Response.json(last = number);
      };
    },
  }`;
  const operation = { method: "POST", path: "/invoices" };
  const workload = scripted(
    [
      { client: "Ann", atMs: 0, at: "api1", operation },
      { client: "Bob", atMs: 600, at: "api2", operation },
    ],
    { patienceMs: 2_000 },
  );
  const faults = [pause("api1", { atMs: 45, forMs: 900 })];
  const story = storyOf(lease, { workload, faults }, ["api1", "api2", "db"]);
  expect(story.filter((line) => line.includes("/lock"))).toEqual([
    expect.stringContaining("api1 → db: POST /lock → 200 {token: 1}"),
    expect.stringContaining("api2 → db: POST /lock → 200 {token: 2}"),
  ]);
  expect(story).toMatchInlineSnapshot(`
    [
      "At 10.001 ms Ann → api1: POST /invoices → no answer so far (request Ann-1).",
      "At 20.001 ms api1 → db: POST /lock → 200 {token: 1}; api1 continues at line 3 of test.",
      "At 40.001 ms api1 → db: GET /last → 200 0, received at 945 ms; api1 continues at line 4 of test.",
      "At 45 ms api1 pauses for 900 ms.",
      "At 610 ms Bob → api2: POST /invoices → ok 1 at 670 ms (request Bob-2).",
      "At 620 ms api2 → db: POST /lock → 200 {token: 2}; api2 continues at line 3 of test.",
      "At 640 ms api2 → db: GET /last → 200 0; api2 continues at line 4 of test.",
      "At 660 ms api2 → db: PUT /last 1 → 200 1.",
      "At 955 ms api1 → db: PUT /last 1 → 200 1; db continues at line 16 of test, and reports isWrong = true.",
    ]
  `);
});

/** The worker makes its calls, and the bank finds harm in a second charge of one job. */
const charging = (calls) => `return {
  async worker() {
    const call = (path) => fetch("http://bank/" + path, { signal: AbortSignal.timeout(300) }).catch(() => {});
    ${calls}
  },
  bank({ report }) {
    const charged = new Set();
    return ({ url }) => {
      if (url.includes("charge") && charged.has(url)) report({ isWrong: true });
      charged.add(url);
      return new Response("done");
    };
  },
}`;

test("polls take one line, and none moves past another call", () => {
  const polls = `for (let i = 0; i < 30; i++) await call("poll");`;
  const story = storyOf(charging(`${polls} await call("charge/a"); ${polls} await call("charge/a");`), {});
  expect(story).toMatchInlineSnapshot(`
    [
      "At 10 ms worker → bank: GET /poll → 200 done (30 times until 590 ms).",
      "At 610 ms worker → bank: GET /charge/a → 200 done; worker continues at line 4 of test.",
      "At 630 ms worker → bank: GET /poll → 200 done (30 times until 1210 ms).",
      "At 1230 ms worker → bank: GET /charge/a → 200 done; bank reports isWrong = true.",
    ]
  `);
});

test("a long story keeps the calls that share a value with the failing one, and those around a fault", () => {
  const calls = `for (let job = 100; job < 160; job++) await call("charge/" + job); await call("charge/110");`;
  const story = storyOf(charging(calls), { faults: [delay("bank", "worker", { nth: 31, forMs: 200 })] });
  expect(story).toMatchInlineSnapshot(`
    [
      "(12 of 61 steps, chosen by their faults and values)",
      "At 210 ms worker → bank: GET /charge/110 → 200 done; worker continues at line 4 of test.",
      "At 570 ms worker → bank: GET /charge/128 → 200 done.",
      "At 590 ms worker → bank: GET /charge/129 → 200 done.",
      "At 610 ms worker → bank: GET /charge/130 → 200 done, received at 810 ms.",
      "At 820 ms worker → bank: GET /charge/131 → 200 done.",
      "At 840 ms worker → bank: GET /charge/132 → 200 done.",
      "At 1300 ms worker → bank: GET /charge/155 → 200 done.",
      "At 1320 ms worker → bank: GET /charge/156 → 200 done.",
      "At 1340 ms worker → bank: GET /charge/157 → 200 done.",
      "At 1360 ms worker → bank: GET /charge/158 → 200 done.",
      "At 1380 ms worker → bank: GET /charge/159 → 200 done.",
      "At 1400 ms worker → bank: GET /charge/110 → 200 done; bank reports isWrong = true.",
    ]
  `);
});

test("a call tells what a fault did to it", () => {
  const calls = `for (const path of ["lost", "unanswered", "blocked"]) await call(path);
    await call("refused");
    await new Promise((resolve) => setTimeout(resolve, 300));
    await call("charge/a");
    await call("charge/a");`;
  const faults = [
    drop("worker", "bank", { nth: 1 }),
    drop("bank", "worker", { nth: 1 }),
    clog("worker", "bank", { atMs: 550, forMs: 100 }),
    crash("bank", { atMs: 850 }),
    restart("bank", { atMs: 1_000 }),
  ];
  expect(storyOf(charging(calls), { faults })).toMatchInlineSnapshot(`
    [
      "At 0 ms worker → bank: GET /lost, which is lost.",
      "At 300 ms worker reaches its time limit of 300 ms, and continues at line 4 of test; it sends GET /unanswered to bank.",
      "At 310 ms worker → bank: GET /unanswered → 200 done, but the answer is lost.",
      "At 550 ms a partition blocks messages from worker to bank, until 650 ms.",
      "At 600 ms worker reaches its time limit of 300 ms, and continues at line 4 of test; it sends GET /blocked to bank, but it is lost.",
      "At 600 ms worker → bank: GET /blocked, which is lost.",
      "At 850 ms bank crashes.",
      "At 900 ms worker reaches its time limit of 300 ms, and continues at line 4 of test; it sends GET /refused to bank, which is down.",
      "At 900 ms worker → bank: GET /refused, which finds its receiver down; the connection is refused by bank.",
      "At 1000 ms bank comes back.",
      "At 1230 ms worker → bank: GET /charge/a → 200 done; worker continues at line 7 of test.",
      "At 1250 ms worker → bank: GET /charge/a → 200 done; bank reports isWrong = true.",
    ]
  `);
});

test("a story does not end with the time limit of a call that has had its answer", () => {
  const code = `return {
    async worker() {
      await fetch("http://bank/charge", { signal: AbortSignal.timeout(300) });
    },
    bank: () => () => new Response("done"),
  };`;
  const eventually = { "somebody has paid": { withinMs: 1_000, holds: () => false } };
  const { protocol, nodes } = servicesIn(code, { eventually });
  const scenarios = { scenario: { workload: null } };
  const text = judgmentText(
    testService(protocol, { nodes, model, specification: null, seeds: 0, scenarios }),
  );
  expect(text).toContain("worker → bank: GET /charge → 200 done");
  expect(text).not.toContain("time limit");
});

/** The text of a client that asks `api` every second, while `peer` is cut off from 1.5 s to 2.5 s. */
function stuckStoryOf(code) {
  const { protocol, nodes } = servicesIn(code);
  const operation = { method: "GET", path: "/quote" };
  const lines = Array.from({ length: 600 }, (_, i) => ({
    client: "Ann",
    atMs: 1_000 * i,
    at: "api",
    operation,
  }));
  const scenario = {
    workload: scripted(lines, { patienceMs: 200 }),
    faults: [clog("peer", "api", { atMs: 1_500, forMs: 1_000 })],
    untilMs: 600_000,
  };
  const options = { nodes, model, specification: null, shrink: false, seeds: 0, recoverMs: 500_000 };
  const judgment = testService(protocol, { ...options, scenarios: { scenario } });
  const text = judgmentText(JSON.parse(JSON.stringify(judgment)));
  expect(text).toContain("No progress");
  return text.split("Events that led to it:\n")[1].match(/(?<=^ {4}).*/gm);
}

/** After a lost answer, the token of `api` is spent, and it responds with this status forever. */
const rotating = (status) => `return {
  api() {
    let token = "t0";
    return async () => {
      const response = await fetch("http://peer/refresh", { method: "POST", body: token, signal: AbortSignal.timeout(300) }).catch(() => null);
      if (!response?.ok) return new Response(response ? "signed out" : "too slow", { status: ${status} });
      token = await response.text();
      return new Response("3 cents");
    };
  },
  peer() {
    let count = 0;
    return async (request) =>
      (await request.text()) === "t" + count ? new Response("t" + ++count) : new Response("spent", { status: 401 });
  },
}`;

test("the story of a stuck service has the fault, the last success and the first failures, however late its deadline is", () => {
  expect(stuckStoryOf(rotating(503))).toMatchInlineSnapshot(`
    [
      "At 1010 ms Ann → api: GET /quote → ok "3 cents" (request Ann-2, the last successful GET /quote).",
      "At 1020 ms api → peer: POST /refresh t1 → 200 t2; api continues at line 5 of test.",
      "At 1500 ms a partition blocks messages from peer to api, until 2500 ms.",
      "At 2010 ms Ann → api: GET /quote → 503 too slow at 2310 ms (request Ann-3).",
      "At 2020 ms api → peer: POST /refresh t2 → 200 t3, but the answer is lost.",
      "At 3010 ms Ann → api: GET /quote → 503 signed out (request Ann-4).",
      "At 3020 ms api → peer: POST /refresh t2 → 401 spent.",
      "Ann waits for a successful GET /quote for 500.5 s, until the deadline, and its request at 502000 ms still gets 503 signed out.",
    ]
  `);
});

test("it also has a status that ends no operation, so that the client only retries", () => {
  expect(stuckStoryOf(rotating(500))).toMatchInlineSnapshot(`
    [
      "At 1010 ms Ann → api: GET /quote → ok "3 cents" (request Ann-2, the last successful GET /quote).",
      "At 1020 ms api → peer: POST /refresh t1 → 200 t2; api continues at line 5 of test.",
      "At 1500 ms a partition blocks messages from peer to api, until 2500 ms.",
      "At 2010 ms Ann → api: GET /quote → 500 too slow (request Ann-3).",
      "At 2020 ms api → peer: POST /refresh t2 → 200 t3, but the answer is lost.",
      "At 3010 ms Ann → api: GET /quote → 500 signed out (request Ann-4).",
      "At 3020 ms api → peer: POST /refresh t2 → 401 spent.",
      "Ann waits for a successful GET /quote for 500.5 s, until the deadline, and its request at 502000 ms still gets 500 signed out.",
    ]
  `);
});

test("the story of a missed deadline begins with the oldest request that a fault left open", () => {
  const code = `return {
    api: () => async ({ url }) => {
      const order = url.split("/").pop();
      await fetch("http://db/open/" + order);
      await fetch("http://db/close/" + order);
      return new Response("done");
    },
    db({ report }) {
      let open = 0;
      return ({ url }) => {
        report({ open: (open += url.includes("open") ? 1 : -1) });
        return new Response("ok");
      };
    },
  }`;
  const eventually = { "no order stays open": { withinMs: 10_000, holds: ([, db]) => db.state.open === 0 } };
  const { protocol, nodes } = servicesIn(code, { eventually });
  const lines = [0, 500, 1_000, 3_000].map((atMs) => ({
    client: "Ann",
    atMs,
    at: "api",
    operation: { method: "POST", path: `/orders/${atMs}` },
  }));
  const faults = [drop("db", "api", { nth: 3 }), drop("db", "api", { nth: 4 })];
  const scenarios = { scenario: { workload: scripted(lines, { patienceMs: 200 }), faults, calmAtMs: 2_000 } };
  const text = judgmentText(
    testService(protocol, { nodes, model, specification: null, seeds: 0, scenarios }),
  );
  expect(text.split("Events that led to it:\n")[1].match(/(?<=^ {4}).*/gm)).toMatchInlineSnapshot(`
    [
      "The oldest request that a fault left open is Ann-2, POST /orders, sent at 500 ms.",
      "At 40.001 ms api → db: GET /close/0 → 200 ok; db reports open 1 → 0; api continues at line 5 of test.",
      "At 510 ms Ann → api: POST /orders/500 → no answer so far (request Ann-2).",
      "At 520 ms api → db: GET /open/500 → 200 ok, but the answer is lost; db reports open 0 → 1.",
      "At 1010 ms Ann → api: POST /orders/1000 → no answer so far (request Ann-3).",
      "At 1020 ms api → db: GET /open/1000 → 200 ok, but the answer is lost; db reports open 1 → 2.",
      "At 3040 ms api → db: GET /close/3000 → 200 ok; db reports open 3 → 2.",
      "The property stays false for 10 s, until its deadline.",
    ]
  `);
});
