/** Services that do too little must not pass, whatever their specification. */
import { deep } from "@lightcone/config/covered";
import { defineProtocol, effects } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import * as checkers from "../../index.ts";
import { testService } from "../index.ts";

const { reply, refuse, sync } = effects();

/** A correct service on one node. It refuses an operation that cannot take effect, and a `cas` with another value. */
const serviceFor = (specification) =>
  defineProtocol({
    name: "one node",
    init: () => [{ object: {}, results: {}, hasRestarted: false }],
    onMessage: {},
    onTimer: {},
    onRequest(state, { id, operation }) {
      if (id in state.results) return [state, sync(), state.results[id]];
      const key = specification.partition?.(operation) ?? "";
      const token = specification === checkers.fencedLock ? Object.keys(state.results).length : undefined;
      const outcome = specification.step(state.object[key] ?? specification.initial, operation, token);
      const isRefused = outcome === null || outcome.result === false;
      const answer = isRefused ? refuse(id, "no") : reply(id, outcome.result ?? token ?? null);
      const object = isRefused ? state.object : { ...state.object, [key]: outcome.state };
      return [{ ...state, object, results: { ...state.results, [id]: answer } }, sync(), answer];
    },
    durable: (state) => state,
    onRestart: (disk) => [{ ...disk, hasRestarted: true }],
  });

const lockMix = ["acquire", "release"].map((f) => ({ operation: (_, owner) => ({ f, owner }) }));
const steps = (n) => [
  ["read", "x", null],
  ["write", "x", n],
];
const standard = [
  ["register", ["read", "write"]],
  ["casRegister", ["read", "write", "cas"]],
  ["keyValue", ["get", "put", "append"]],
  ["counter", ["read", "add"]],
  ["set", ["read", "add"]],
  ["log", ["read", "append"]],
  ["queue", ["enqueue", "dequeue"]],
  ["stack", ["push", "pop"]],
  ["mutex", ["acquire", "release"], lockMix],
  ["fencedLock", ["acquire", "release"], lockMix],
  ["multiRegister", ["txn"], [{ operation: (n) => ({ f: "txn", value: steps(n) }) }]],
];

describe.each(standard)("a test of a %s", (name, kinds, mix) => {
  const specification = checkers[name];
  const correct = serviceFor(specification);
  const options = {
    specification,
    nodes: 1,
    harsh: ["restarts"],
    calmAtMs: 600,
    seeds: deep(2, 4),
    shrink: false,
  };
  const passes = (onRequest) =>
    testService({ ...correct, onRequest }, { ...options, ...(mix && { mix }) }).passes;
  const refusing = (isRefused) => (state, request, context) =>
    isRefused(state, request.operation) && !(request.id in state.results)
      ? [state, refuse(request.id, "busy")]
      : correct.onRequest(state, request, context);

  it("passes a correct service", () => {
    expect(passes(correct.onRequest)).toBe(true);
  });

  it("rejects a service that is silent, refuses everything or answers a constant", () => {
    expect(passes((state) => [state])).toBe(false);
    expect(passes(refusing(() => true))).toBe(false);
    for (const constant of [null, true])
      expect(passes((state, { id }) => [state, reply(id, constant)])).toBe(false);
  });

  it.each(kinds)("rejects a service that refuses or ignores every %s", (kind) => {
    expect(passes(refusing((_, { f }) => f === kind))).toBe(false);
    const ignoring = (state, request, context) =>
      request.operation.f === kind ? [state] : correct.onRequest(state, request, context);
    expect(passes(ignoring)).toBe(false);
  });

  it.each(kinds)("rejects a service that refuses every %s after a restart", (kind) => {
    expect(passes(refusing(({ hasRestarted }, { f }) => hasRestarted && f === kind))).toBe(false);
  });

  it("rejects a service that reports effects which it never had", () => {
    const pretending = (state, request, context) => {
      const [next, ...answer] = correct.onRequest(state, request, context);
      return [{ ...next, object: state.object }, ...answer];
    };
    expect(passes(pretending)).toBe(false);
  });
});
