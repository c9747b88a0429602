import type { Execution } from "@lightcone/diagrams/executions";
import { describeEvent } from "@lightcone/diagrams/scene";
import { expect, test, vi } from "vitest";
import { jumpAmong } from "../jump.ts";
import { findLastOwnAwait } from "./own-await.ts";

const sites = [null, "line 22 of answer", "line 9 of checks/services.ts", "line 128 of checks/services.ts"];

/** The shop goes on in the student's code, and then Ann gives up in the code of the checks. */
const execution = {
  nodes: ["shop", "Ann"],
  clients: 0,
  states: sites.map((resumedAt, screen) => ({ waitsFor: [], resumedAt, screen })),
  events: [
    { kind: "start", at: 0, node: 0, before: null, after: 0 },
    { kind: "start", at: 0, node: 1, before: null, after: 0 },
    { kind: "timer", at: 10, node: 0, before: 0, after: 1, timer: "timeout line 21", setBy: 0 },
    { kind: "timer", at: 20, node: 1, before: 0, after: 2, timer: "timeout line 8", setBy: 1 },
    { kind: "timer", at: 30, node: 1, before: 2, after: 3, timer: "timeout line 141", setBy: 3 },
  ],
  timers: [{ node: 1, name: "timeout line 141", setBy: 3, dueAt: 30 }],
  envelopes: [],
  messages: [],
  violations: [],
} as unknown as Execution;

test("an event in the code of the checks leads to the student's code that ran last", () => {
  const show = vi.fn();
  const jump = jumpAmong(() => [{ id: "answer", source: "" }], "answer", show);
  expect(findLastOwnAwait(execution, 2, jump)).toBeNull();
  const own = findLastOwnAwait(execution, 4, jump)!;
  own.go();
  expect(own.node).toBe("shop");
  expect(show).toHaveBeenCalledExactlyOnceWith("answer", 22);
});

test("the words of such an event name no line of the checks", () => {
  expect(describeEvent(execution, 3).timers).toEqual([expect.stringMatching(/^set a timer to fire at/)]);
  expect(describeEvent(execution, 4)).toMatchObject({
    action: "Ann reached its time limit",
    changes: ["screen from 2 to 3"],
  });
});
