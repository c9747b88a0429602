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

test.each([
  ["return new Response(null, { status: 502 });", []],
  ['var error = {\n  "statusCode": 502\n};', []],
  ["return Response.json(body, { status: isSaved ? 201 : 502 });", []],
  ["error.status = 502;", []],
  ["c.status(502);", []],
  ["if (response.status >= 500 && status !== 501) retry();", []],
  ["if (500 <= error.response?.status) retry();", []],
  ["if ([502, 503].includes(response.status)) retry();", []],
  ['fail({ status: 503, headers: { "retry-after": "30" } });', [30, 30_000]],
  ["if (response.status === 500) await sleep(500);", [500]],
  ["await sleep(status === 503 ? 550 : 100);", [100, 550]],
  ["fail({ status: 502, waitMs: 510 });", [510]],
  ["var waits = { status: 5e3, other: { status: 500 * 4 }, pollStatus: 500 };", [500, 2_000, 5_000]],
  ["if (500 < status.ageMs || status.ageMs > 550) poll();", [500, 550]],
])("tells statuses from times in %j", (code, times) => expect(listWrittenTimes(code, {})).toEqual(times));
