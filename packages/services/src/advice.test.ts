import { counter, register } from "@lightcone/checkers";
import { causesOf } from "@lightcone/checkers/causes";
import { judgmentText, testService } from "@lightcone/checkers/judge";
import { asynchronous, constant, delay, drop, links, scripted, systemModel } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { servicesIn } from "../test/compiled.ts";

/** The first failure of a scenario, in which every message takes 10 ms unless a fault strikes it. */
function failureOf(code, specification, scenario) {
  const { protocol, nodes } = servicesIn(code);
  const common = { nodes, specification, recoverMs: 1_000, shrink: false, seeds: 0 };
  const model = systemModel({
    timing: asynchronous(),
    links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  });
  const judgment = testService(protocol, { ...common, model, scenarios: { scenario } });
  const text = judgmentText(judgment);
  expect(text).toMatch(specification ? "not linearizable" : "No progress");
  const [{ account, shows }] = judgment.findings;
  const causes = causesOf(shows.data, account.event, account.checked?.verdict).map((cause) => cause.text);
  return { text, causes: causes.join("\n"), advice: account.advice ?? "" };
}

/** Each operation has a client of its own, which is named after its time, and repeats it after 500 ms. */
const asking = (operations) =>
  scripted(
    Object.entries(operations).map(([ms, operation]) => ({
      client: `c${ms}`,
      atMs: Number(ms),
      at: "api",
      operation,
    })),
    { retries: 3, patienceMs: 500 },
  );
const read = { f: "read" };
const write = (value) => ({ f: "write", value });
const firstReplyIsLost = drop("api", "c10", { nth: 1 });

describe("a cache in front of a database", () => {
  const cache = `return {
    api() {
      let cached;
      return async (request) => {
        const { f, value } = await request.json();
        if (f === "read") return Response.json(cached ??= await (await fetch("http://db/value")).json());
        await fetch("http://db/value", { method: "PUT", body: JSON.stringify(value) });
        cached = undefined;
        return Response.json(null);
      };
    },
    db() {
      let value = null;
      return async (request) => Response.json(request.method === "PUT" ? (value = await request.json()) : value);
    },
  }`;

  test.each([13, 112])(
    "that a slow read fills tells that read, and not a harmless retry of write(%i)",
    (value) => {
      const { text, causes } = failureOf(cache, register, {
        workload: asking({ 10: write(value), 700: write(112), 1000: read, 1100: write(122), 1400: read }),
        faults: [firstReplyIsLost, delay("db", "api", { nth: 4, forMs: 250 })],
      });
      expect(text).not.toContain("twice");
      expect(text).toMatch(
        /c1000 → api[^]*api → db: GET \/value → 200 112, received at [^]*api → db: PUT \/value 122[^]*c1400 → api.* → ok 112/,
      );
      expect(causes).not.toMatch(/c10\b/);
      expect(causes).toMatch(
        /api receives .* from c1000[^]*db receives GET[^]*api receives .*122.* from c1100[^]*api receives .*112.* from db/,
      );
    },
  );

  test("blames a retry that brings an old value back, by the header that async code can read", () => {
    const workload = asking({ 10: write(1), 100: read, 200: write(2), 700: read });
    expect(failureOf(cache, register, { workload, faults: [firstReplyIsLost] }).advice).toMatch(
      /write\(1\), was handled twice.*same Idempotency-Key header/,
    );
  });
});

test.each([
  ["too high", 2, true],
  ["too low", 0, false],
])("a retry explains only a sum that is too high: %s", (_, result, isBlamed) => {
  const code = `return { api({ report }) {
    let requests = 0;
    return ({ url }) => {
      report({ requests: ++requests });
      return Response.json(url.endsWith("read") ? ${result} : 1);
    };
  } }`;
  const workload = asking({ 10: { f: "add", value: 1 }, 700: read });
  const { advice } = failureOf(code, counter, { workload, faults: [firstReplyIsLost] });
  expect(advice.includes("handled twice")).toBe(isBlamed);
});

describe("a service that only refuses", () => {
  const refusing = (statement) =>
    failureOf(
      `return { api() {
        const shared = AbortSignal.timeout(100);
        const ask = (signal) => fetch("http://prices/", { signal }).catch(() => {});
        return async () => { ${statement}; return new Response("", { status: 503 }) };
      }, prices: () => () => new Promise(() => {}) }`,
      null,
      { mix: [{ operation: { method: "GET", path: "/price" } }] },
    );

  test("learns the line whose calls never leave, and nothing about handlers or scenes", () => {
    const { advice, text } = refusing("await ask(shared)");
    expect(advice).toContain("The call from api to prices at line 3 of test was aborted before it was sent.");
    expect(text).not.toMatch(/`redirect`|“waits for”/);
  });

  test.each([
    ["it makes no call", ""],
    [
      "only a retry misses its deadline",
      "const own = AbortSignal.timeout(50); await ask(own); await ask(own)",
    ],
  ])("gets no such advice if %s", (_, statement) =>
    expect(refusing(statement).text).not.toMatch(/aborted|`redirect`/),
  );
});
