import { shrink } from "@lightcone/checkers";
import {
  asynchronous,
  clog,
  crash,
  duplicate,
  executionOf,
  pause,
  readExecution,
  restart,
  selfCheck,
  simulate,
} from "@lightcone/simulation";
import { packExecution, timerDeedOf } from "@lightcone/simulation/parts";
import { expect, test } from "vitest";
import { lastState, model, runOf, servicesIn } from "../test/compiled.ts";

/** The call arrives at 10 ms, and is answered at 60 ms. */
const code = `return {
  async A({ report }) {
    const call = fetch("http://b/", { signal: AbortSignal.timeout(200) });
    report({ end: await call.then(({ status }) => status, (error) => error.cause?.code ?? error.name), atMs: performance.now() });
  },
  B: ({ report }) => () => new Promise((done) => {
    report({ isCalled: true });
    setTimeout(done, 50, new Response(""));
  }),
}`;
const harsh = { ...model, timing: asynchronous(), links: { ...model.links, duplication: 0 } };

function runWith(faults, options = { crashes: "process" }, seed = 1) {
  const { protocol, nodes } = servicesIn(code, options);
  return simulate(protocol, { nodes, model: harsh, faults, seed });
}

const down = (atMs) => crash("B", { atMs });

test.each([
  ["its caller gives up", 0, [], 50],
  ["its caller dies", 0, [crash("A", { atMs: 20 })], 30],
  ["it first looks while the news travels", 35, [], 50],
  ["it first looks afterward", 60, [], 70],
  ["a partition hides the news", 0, [clog("A", "B", { atMs: 20 })], undefined],
  ["it restarts before the news", 0, [down(42), restart("B", { atMs: 43 })], undefined],
])("the signal of a handler if %s", (_, looksAfterMs, faults, abortedAtMs) => {
  const { protocol, nodes } = servicesIn(
    `return {
      A: () => void fetch("http://b/", { signal: AbortSignal.timeout(40) }).catch(() => {}),
      B: ({ report }) => (request) => new Promise(() => setTimeout(() => {
        request.signal.onabort = () => report({ abortedAtMs: performance.now() });
        if (request.signal.aborted) request.signal.onabort();
      }, ${looksAfterMs})),
    }`,
    { crashes: "process" },
  );
  const run = simulate(protocol, { nodes, model: harsh, faults });
  expect(lastState(run, "B").abortedAtMs).toBe(abortedAtMs);
  expect(selfCheck(run)).toBeNull();
  expect(readExecution(packExecution(executionOf(run)))).toEqual(executionOf(run));
});

test.each([
  ["before the call", [down(5)], "ECONNREFUSED", 20],
  ["before it reads the call", [pause("B", { atMs: 5, forMs: 99 }), down(30)], "ECONNRESET", 40],
  ["while it works", [down(30), restart("B", { atMs: 31 })], "UND_ERR_SOCKET", 40],
  ["after its answer", [down(65), duplicate("A", "B", { nth: 1, againAfterMs: 56 })], 200, 70],
  ["behind a partition", [down(5), clog("B", "A", { atMs: 0 })], "TimeoutError", 200],
])("a process dies %s", (_, faults, end, atMs) => {
  const run = runWith(faults);
  expect(lastState(run, "A")).toMatchObject({ end, atMs, waitsFor: [] });
  expect(selfCheck(run)).toBeNull();
  expect(readExecution(packExecution(executionOf(run)))).toEqual(executionOf(run));
});

test("a refused call is never handled, not even as a duplicate", () => {
  const run = runWith([
    down(5),
    restart("B", { atMs: 15 }),
    duplicate("A", "B", { nth: 1, againAfterMs: 30 }),
  ]);
  expect(lastState(run, "A").end).toBe("ECONNREFUSED");
  expect(lastState(run, "B").isCalled).toBeUndefined();
});

test("a dead machine is silent, and seeds take turns if both can die", () => {
  const endOf = (options, seed) => lastState(runWith([down(5)], options, seed), "A").end;
  expect(endOf({ crashes: "machine" }, 1)).toBe("TimeoutError");
  expect([1, 2].map((seed) => endOf({}, seed))).toEqual(["ECONNREFUSED", "TimeoutError"]);
});

test("a story tells a refusal", () => {
  const always = { "no refusal": ([a]) => a.state.end !== "ECONNREFUSED" };
  expect(shrink(runWith([down(1)], { crashes: "process", always })).story).toContain(
    "A finds its connection refused by B",
  );
});

test("captions speak of calls and data, and not of a timeout that ended nothing", () => {
  function captionsOf(run) {
    const execution = executionOf(run);
    return execution.events.flatMap((_, event) => timerDeedOf(execution, event) ?? []);
  }
  expect(captionsOf(runWith([down(5)]))).toEqual([
    "found its connection refused by B",
    "did nothing visible",
  ]);
  expect(captionsOf(runWith([down(5)], { crashes: "machine" }))).toEqual(["gave up on “GET /” to B"]);
  const saving = `return { async A({ store }) { await store.set("a", 1); await Promise.all([store.get("a"), store.delete("b")]) } }`;
  expect(captionsOf(runOf(saving))).toEqual(["saved “a”", "read “a” and deleted “b”"]);
});

test("the caption of a timer names no line, which could be in folded code", () => {
  const waiting = `return { A({ report }) { setTimeout(() => report({ isDone: true }), 5) } }`;
  const execution = executionOf(runOf(waiting));
  expect(execution.events.flatMap((_, event) => timerDeedOf(execution, event) ?? [])).toEqual([
    "went on after 5 ms",
  ]);
});

test.each([
  { crashes: "processes" },
  { startDate: "tomorrow" },
  { startDate: "2025-02-30" },
  { startDate: 5 },
])("%j is refused by name", (options) =>
  expect(() => servicesIn(code, options)).toThrow(Object.keys(options)[0]),
);
