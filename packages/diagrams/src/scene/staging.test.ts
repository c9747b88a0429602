import { asynchronous, defineProtocol, executionOf, simulate, systemModel } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { stagedFor, stagingOf } from "./staging.ts";

const options = { nodes: 2, model: systemModel({ timing: asynchronous() }) };
const channel = (start: () => number) =>
  defineProtocol({
    name: "channel",
    init: () => [{ next: 0, got: 0, acked: 0, delivered: start() }],
    onMessage: {},
    onTimer: {},
  });
const working = channel(() => 1);
const view = ({ delivered }) => ({ delivered });

test("a scene draws the field that its verdict names first", () => {
  const staging = stagingOf(executionOf(simulate(working, options)));
  expect(staging.fields).not.toContain("delivered");
  expect(stagedFor("B has delivered 1 of 5 words.", staging).fields[0]).toBe("delivered");
});

test("a view also draws a node that runs the protocol with other parameters", () => {
  const run = simulate(working, { ...options, versions: { B: channel(() => 2) } }).drawn({ view });
  expect(stagingOf(executionOf(run)).samples).toEqual([{ delivered: 1 }, { delivered: 2 }]);
});

test("a view is not blamed for a node that has failed to start", () => {
  const broken = channel(() => JSON.parse(""));
  const run = simulate(broken, { ...options, onException: "stop" }).drawn({ view });
  expect(run.exception?.handler).toBe("init");
  expect(executionOf(run).appearance).not.toHaveProperty("mistakes");
});
