import { expect, it } from "vitest";
import {
  asynchronous,
  defineProtocol,
  executionOf,
  fromJsonLines,
  readExecution,
  simulate,
  synchronous,
  systemModel,
  toJsonLines,
} from "../index.ts";
import { packExecution } from "../trace/packed/packed-execution.ts";

const protocol = defineProtocol({
  name: "hasty",
  assumes: { "delays are bounded": ({ model }) => model.timing.kind === "synchronous" },
  init: () => [0],
  onMessage: {},
  onTimer: {},
});
const within = { nodes: 2, model: systemModel({ timing: synchronous({ deltaMs: 5 }) }) };
const beyond = { nodes: 2, model: systemModel({ timing: asynchronous() }) };

it("P4 a run names the assumptions that it does not guarantee, and is otherwise the same", () => {
  expect(simulate(protocol, within).missingAssumptions).toEqual([]);
  expect(simulate(protocol, beyond).missingAssumptions).toEqual(["delays are bounded"]);
  expect(executionOf(simulate(protocol, beyond))).toEqual(
    executionOf(simulate({ ...protocol, assumes: {} }, beyond)),
  );
});

it("P4 an execution with a violation keeps them in each format", () => {
  const execution = executionOf(simulate({ ...protocol, always: { never: () => false } }, beyond));
  for (const read of [
    execution,
    fromJsonLines(toJsonLines(execution)),
    readExecution(packExecution(execution)),
  ])
    expect(read.missingAssumptions).toEqual(["delays are bounded"]);
});

it("P4 the error of a handler names them", () => {
  const stumbles = { ...protocol, init: ({ peers }) => [peers[5].length] };
  expect(() => simulate(stumbles, beyond)).toThrow('what "hasty" assumes: delays are bounded.');
  expect(() => simulate(stumbles, within)).toThrow(/'length'\)$/);
});

it("refuses an assumption that returns no boolean", () => {
  const run = simulate({ ...protocol, assumes: { vague: () => 1 } }, within);
  expect(() => run.missingAssumptions).toThrow('The assumption "vague" returned 1');
});
