import { clog, defineProtocol, drop, effects, pause, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { type FaultRange, judge, overFaults } from "../index.ts";

type Hello = { type: "Hello" };
const { send } = effects<Hello>();

const greeting = (copies: number) =>
  defineProtocol<boolean, Hello, never>({
    name: "greeting",
    init: ({ self }) => [
      false,
      ...Array.from({ length: self === "A" ? copies : 0 }, () => send("B", { type: "Hello" })),
    ],
    onMessage: { Hello: () => [true] },
    onTimer: {},
    eventually: { "B is greeted": { withinMs: 20_000, holds: (nodes) => nodes[1]!.state } },
  });

const setting = { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }), until: { timeMs: 30_000 } };

function findingOf(copies: number, range: Partial<FaultRange<boolean, Hello>> = {}) {
  const check = () =>
    overFaults({
      kinds: {
        loss: ({ nth }) => drop("A", "B", { nth }),
        pause: ({ atMs, forMs }) => pause("B", { atMs, forMs }),
      },
      withinMs: 9,
      longestMs: 1_000,
      messages: 1,
      run: ({ faults, seed }) => simulate(greeting(copies), { ...setting, faults, seed }),
      ...range,
    });
  return judge({ check }).findings[0]!;
}

test("a protocol that survives all faults passes", () => {
  expect(findingOf(30)).toMatchObject({ passes: true, says: "In all 20 executions." });
});

test("faults repeat, and a failure lists only those that it needs", () => {
  expect(findingOf(3)).toMatchObject({
    says: `${"At 0 ms, Hello from A to B is lost. ".repeat(3)}“B is greeted” is violated.`,
    reason: "B is greeted",
    shows: { type: "execution" },
  });
});

test("a failure leaves out the cuts that every run has", () => {
  const { says } = findingOf(1, {
    run: ({ faults }) =>
      simulate(greeting(1), { ...setting, faults: [clog("B", "A", { atMs: 0 }), ...faults] }),
  });
  expect(says).toBe("At 0 ms, Hello from A to B is lost. “B is greeted” is violated.");
});

test("a failure lists a generated cut that lasts for the whole run", () => {
  const { says } = findingOf(1, { kinds: { cut: () => clog("A", "B", { atMs: 0 }) } });
  expect(says).toBe("At 0 ms, no message from A reaches B. “B is greeted” is violated.");
});

test("each kind lasts for the longest time", () => {
  const { says } = findingOf(30, { count: 2, check: ({ end }) => end.timeMs < 1_000 || "It is late." });
  expect(says).toMatch(/^At \d ms, B pauses for 1000 ms\. It is late\.$/);
});

test("kinds are combined, also those that the test causes itself", () => {
  const { says } = findingOf(1, {
    kinds: { rain: () => "it rains", frost: () => "it freezes" },
    check: (_, { strikes }) => new Set(strikes.map(({ kind }) => kind)).size < 2 || "The road is icy.",
  });
  expect(says).toMatch(/^(At \d ms, it (rains|freezes)\. ){2}The road is icy\.$/);
});

test("a kind that never strikes leaves the check untested", () => {
  expect(findingOf(1, { kinds: { "lost reply": ({ nth }) => drop("B", "A", { nth }) } })).toMatchObject({
    passes: false,
    untested: true,
    says: "In 10 executions, “lost reply” never struck.",
  });
});

test("runs that decide no property leave the check untested", () => {
  const setting = { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }) };
  const finding = findingOf(1, {
    run: ({ faults }) => simulate({ ...greeting(1), eventually: {} }, { ...setting, faults }),
  });
  expect(finding).toMatchObject({ untested: true, says: expect.stringContaining("No property was decided") });
});

test.each([
  [{ kinds: {} }, "a function for each kind"],
  [{ count: 0 }, "count"],
  [{ run: () => true }, "the result of simulate"],
])("the options %o are refused", (range, words) => {
  expect(findingOf(1, range as never)).toMatchObject({
    reason: "mistake",
    says: expect.stringContaining(words),
  });
});
