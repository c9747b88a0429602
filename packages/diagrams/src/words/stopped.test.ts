import {
  defineProtocol,
  effects,
  executionOf,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, test } from "vitest";
import { stoppedSentence } from "./stopped.ts";

const { send, setTimer } = effects<{ type: "Hi" }, "again">();
const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });

/** A greets B again and again, without an end if `most` is infinite. */
function greeting(
  afterMs: number,
  { most = Infinity, limit = 100_000, ...until }: { most?: number; limit?: number; timeMs?: number },
) {
  const protocol = defineProtocol<number, { type: "Hi" }, "again">({
    name: "greeting",
    init: ({ self }) => (self === "A" ? [0, setTimer("again", { afterMs })] : [0]),
    onTimer: {
      again: (count) =>
        count < most ? [count + 1, setTimer("again", { afterMs }), send("B", { type: "Hi" })] : [count],
    },
    onMessage: { Hi: (count) => [count + 1] },
  });
  const run = simulate(protocol, { nodes: 2, model, ...("timeMs" in until && { until }) });
  return stoppedSentence(executionOf(run, { limit }));
}

test("a run that ends, or that its author ended, needs no explanation", () => {
  expect(greeting(100, { most: 5 })).toBeNull();
  expect(greeting(100, { timeMs: 500 })).toBeNull();
});

test("a run without an end says at which time it was stopped", () => {
  expect(greeting(100, {})).toBe(
    "The run was stopped at 10 s, but it had not ended. For a longer or shorter run, add `until: { timeMs: 20_000 }` to the options of `simulate`.",
  );
});

test("a run whose timers take no time says so", () => {
  const advice =
    "Some timers or messages take almost no time, so time hardly advances. Give them a longer delay, for example `afterMs: 100`.";
  expect(greeting(0, {})).toMatch(/^The run was stopped after 100,000 events, at [\d.]+ ms\. Some/);
  expect(greeting(0, { timeMs: 5 })).toBe(`There are 7,509 events in 5 ms. ${advice}`);
});

test("a picture without the last events says so", () => {
  expect(greeting(10, { limit: 1_500 })).toMatch(
    /^The picture shows only the first 1,500 of 2,0\d\d events\. To see all/,
  );
});

test("a run with too many events says so", { tags: "deep" }, () => {
  expect(greeting(0.05, {})).toMatch(
    /^The run was stopped after 100,000 events, at .* add `until: \{ timeMs: 1_000 \}`/,
  );
});
