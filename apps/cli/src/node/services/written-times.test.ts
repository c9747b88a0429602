import { expect, test } from "vitest";
import { listWrittenTimes } from "./written-times.ts";

test.each([
  ["var LEASE_MS = 1e4;", {}, 10_000],
  ["var lifetime = 2 * 60 * 1e3;", {}, 120_000],
  ['var limit = Number(process.env.LIMIT ?? "45000");', {}, 45_000],
  ['var limit = ms("2 minutes");', {}, 120_000],
  ["cache.set(key, value, { ttl: 60 });", {}, 60_000],
  ['c.header("cache-control", "public, max-age=30");', {}, 30_000],
  ["", { LIMIT: "30s" }, 30_000],
  ["", { LEASE_SECONDS: "10" }, 10_000],
  ["", { KEEP_MINUTES: "2" }, 120_000],
])("finds the time in %j with the environment %j", (code, env, ms) =>
  expect(listWrittenTimes(code, env)).toContain(ms),
);

test.each([
  ["var leaseMs = 100;", [100]],
  ["return c.json(lease, 201);", [201]],
  ["release(30);", [30]],
])("reads no seconds in %j", (code, times) => expect(listWrittenTimes(code, {})).toEqual(times));
