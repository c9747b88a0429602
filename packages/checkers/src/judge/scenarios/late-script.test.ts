/** A scenario must judge the requests and faults of its script, however late they come. */
import { closedLoop, defineProtocol, drop, effects, scripted } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { judgmentText, testService } from "../index.ts";

const { reply, send, setTimer } = effects();

/** A counts requests, and tells B of each, but only once. */
const counterWith = (properties) =>
  defineProtocol({
    name: "counter",
    init: () => [{ count: 0 }],
    onRequest: ({ count }, { id }) => [{ count: count + 1 }, reply(id, null), send("B", { type: "Add" })],
    onMessage: { Add: ({ count }) => [{ count: count + 1 }] },
    ...properties,
  });

function judge(protocol, timesMs, settings = {}) {
  const workload = scripted(
    timesMs.map((atMs) => ({ client: "Ann", atMs, at: "A", operation: { f: "add" } })),
  );
  const scenarios = { late: { workload, ...settings } };
  return testService(protocol, { nodes: 2, specification: null, seeds: 0, scenarios });
}

const once = counterWith({
  always: { "at most one": (nodes) => nodes.every(({ state }) => state.count <= 1) },
});

test.each([2_000, 3_100, 60_000])("a request at %i ms is sent", (atMs) => {
  expect(judgmentText(judge(once, [10, atMs]))).toContain("“at most one” is violated");
});

test("a scenario whose end cuts off its script is untested", () => {
  const judgment = judge(once, [10, 6_000], { untilMs: 5_000 });
  expect(judgment.passes).toBe(false);
  expect(judgmentText(judgment)).toContain("The runs end before the last request of the script");
});

const holds = ([a, b]) => a.state.count === b.state.count;
const agreeing = counterWith({ eventually: { "the counts agree": { withinMs: 1_000, holds } } });

test("the time of an eventually property begins after a fault that strikes late", () => {
  const timesMs = [10, 4_000, 4_500];
  expect(judge(agreeing, timesMs).passes).toBe(true);
  const text = judgmentText(judge(agreeing, timesMs, { faults: [drop("A", "B", { nth: 2 })] }));
  expect(text).toContain("“the counts agree” is never true between 4");
});

/** Never finishes a request after the first `finished` ones. */
const stuckAfter = (finished) =>
  counterWith({
    eventually: { "nothing stays pending": { withinMs: 1_000, holds: ([a]) => a.state.count <= finished } },
  });

test.each([
  [[0], 0],
  [[6_000], 0],
  [[10, 6_000], 1],
])("an eventually property must hold again after a script with requests at %j ms", (timesMs, finished) => {
  expect(judge(stuckAfter(timesMs.length), timesMs).passes).toBe(true);
  expect(judgmentText(judge(stuckAfter(finished), timesMs))).toContain(
    "“nothing stays pending” is never true",
  );
});

test("without faults, an eventually property must hold again after the first result of generated clients", () => {
  const workload = closedLoop({ clients: 1, operations: 50, mix: [{ operation: { f: "add" } }] });
  const text = judgmentText(judge(stuckAfter(0), [], { workload }));
  expect(text).toContain("“nothing stays pending” is never true");
});

test("a late script does not postpone the first deadline", () => {
  const slow = counterWith({
    eventually: { counted: { withinMs: 1_000, holds: ([a]) => a.state.count > 0 } },
  });
  expect(judgmentText(judge(slow, [6_000]))).toContain("between 0 ms and its deadline at 1000 ms");
});

test("an eventually property must hold again after the last result of generated clients that stop", () => {
  const workload = closedLoop({ clients: 2, operations: 5, at: "A", mix: [{ operation: { f: "add" } }] });
  expect(judge(stuckAfter(10), [], { workload }).passes).toBe(true);
  expect(judgmentText(judge(stuckAfter(9), [], { workload }))).toContain(
    "“nothing stays pending” is never true",
  );
});

/** Responds after `replyMs`, and finishes `workMs` after the latest request. Its ticks keep a run from ending early. */
const workerWith = ({ replyMs = 1, workMs, withinMs }) =>
  defineProtocol({
    name: "worker",
    init: () => [{ isBusy: false }, setTimer("tick", { afterMs: 500 })],
    onRequest: (_, { id }) => [
      { isBusy: true },
      setTimer("reply", { afterMs: replyMs }, id),
      setTimer("work", { afterMs: workMs }),
    ],
    onTimer: {
      tick: (state) => [state, setTimer("tick", { afterMs: 500 })],
      reply: (state, { key }) => [state, reply(key, null)],
      work: () => [{ isBusy: false }],
    },
    eventually: { idle: { withinMs, holds: ([a]) => !a.state.isBusy } },
  });

test("the deadline after a request is reached, however late the request comes", () => {
  expect(judge(workerWith({ workMs: 5_000, withinMs: 10_000 }), [130_000]).passes).toBe(true);
  expect(judgmentText(judge(workerWith({ workMs: 20_000, withinMs: 10_000 }), [130_000]))).toContain(
    "“idle” is never true between 130",
  );
});

test("the deadline counts from the last result of a script whose requests wait for their turn", () => {
  const line = { client: "Ann", atMs: 0, at: "A", operation: { f: "add" } };
  const settings = { workload: scripted(Array(5).fill(line), { inTurn: true }) };
  const judgeWork = (workMs) => judge(workerWith({ replyMs: 900, workMs, withinMs: 1_000 }), [], settings);
  expect(judgmentText(judgeWork(1_200))).toMatch(/^✓/);
  expect(judgmentText(judgeWork(3_000))).toContain("“idle” is never true between 4");
});

test("a scenario whose end cuts off the deadline after its script is untested", () => {
  const judgment = judge(workerWith({ workMs: 5_000, withinMs: 1_000 }), [6_000], { untilMs: 6_500 });
  expect(judgment.findings[0].untested).toBeTruthy();
});

test("a scenario that ends while its requests wait for their turn is untested", () => {
  const line = { client: "Ann", atMs: 0, at: "A", operation: { f: "add" } };
  const workload = scripted(Array(6).fill(line), { inTurn: true });
  const { eventually: _, ...slow } = workerWith({ replyMs: 900, workMs: 1, withinMs: 1_000 });
  const cut = judge(slow, [], { workload });
  expect(cut.passes).toBe(false);
  expect(judgmentText(cut)).toContain("The runs end before the last request of the script");
  expect(judge(slow, [], { workload, untilMs: 10_000 }).passes).toBe(true);
});

/** Responds at once, and is busy from 50 ms later on, for `workMs`. */
const deferringWith = ({ workMs, ticks }) =>
  defineProtocol({
    name: "deferring",
    init: () => [{ isBusy: false }, ...(ticks ? [setTimer("tick", { afterMs: 500 })] : [])],
    onRequest: (state, { id }) => [state, reply(id, null), setTimer("begin", { afterMs: 50 })],
    onTimer: {
      tick: (state) => [state, setTimer("tick", { afterMs: 500 })],
      begin: () => [{ isBusy: true }, ...(workMs ? [setTimer("end", { afterMs: workMs })] : [])],
      end: () => [{ isBusy: false }],
    },
    eventually: { idle: { withinMs: 10_000, holds: ([a]) => !a.state.isBusy } },
  });

test.each([true, false])("work that begins after the last response must end too; ticks: %s", (ticks) => {
  expect(judgmentText(judge(deferringWith({ workMs: 5_000, ticks }), [5_000]))).toMatch(/^✓/);
  expect(judgmentText(judge(deferringWith({ ticks }), [5_000]))).toContain("“idle” is never true");
});

test("a fixed end passes a property that holds then, and leaves another untested", () => {
  const judgeWork = (workMs) => judge(deferringWith({ workMs, ticks: true }), [5_000], { untilMs: 8_200 });
  expect(judgeWork(100).passes).toBe(true);
  expect(judgeWork(5_000).findings[0].untested).toBeTruthy();
});
