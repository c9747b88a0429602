/** Functions that compute figures never return NaN or loop forever. They report invalid arguments instead. */
import { expect, test } from "vitest";
import {
  defineProtocol,
  Mistake,
  quantile,
  quantileInterval,
  safeRoundMs,
  shareInterval,
  sweep,
  synchronous,
  systemModel,
} from "../index.ts";
import { distributionOf } from "../sweep/distribution.ts";
import { meanInterval } from "../sweep/intervals.ts";

const samples = distributionOf([1, 2, 3], "latency");
const idle = defineProtocol({ name: "idle", init: () => [0], onMessage: {}, onTimer: {} });
const options = { nodes: 1, model: systemModel({ timing: synchronous({ deltaMs: 1 }) }) };

test.each<[name: string, call: () => unknown, says: string]>([
  [
    "more hits than runs",
    () => shareInterval({ hits: 5, runs: 3 }),
    "hits = 5: give a whole number from 0 to 3",
  ],
  ["half a run", () => shareInterval({ hits: 0, runs: 0.5 }), "shareInterval was called with runs = 0.5"],
  ["a confidence in percent", () => shareInterval({ hits: 1, runs: 3 }, 95), "a share between 0 and 1"],
  ["complete confidence", () => meanInterval(samples, 1), "a share between 0 and 1"],
  ["a quantile in percent", () => quantile(samples, 99), "give a share from 0 to 1"],
  ["an interval without a share", () => quantileInterval(samples, NaN), "give a share between 0 and 1"],
  ["half a sample", () => distributionOf([0.5], "latency"), "give integers"],
  [
    "a negative delay",
    () => safeRoundMs({ deltaMs: -1 }),
    "deltaMs = -1: give a finite number, zero or more",
  ],
  ["a clock without a rate", () => safeRoundMs({ deltaMs: 10, rho: NaN }), "rho = NaN"],
  [
    "an endless sweep",
    () => sweep(idle, options, { from: 1, count: Infinity }),
    "count = Infinity: give a whole number",
  ],
  ["a sweep without a number", () => sweep(idle, options, { from: 1, count: NaN }), "count = NaN"],
])("%s is refused", (_, call, says) => {
  expect(call).toThrowError(Mistake);
  expect(call).toThrowError(says);
});

test("edge cases are allowed: an interval without runs, and an endless sweep that onProgress ends", () => {
  expect(shareInterval({ hits: 0, runs: 0 })).toEqual({ low: 0, high: 1 });
  const stopped = sweep(idle, options, { from: 1, count: Infinity, onProgress: () => true });
  expect(stopped.runs).toBe(16);
});
