import {
  asynchronous,
  defineProtocol,
  executionOf,
  pause,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, test } from "vitest";
import { conditionAt } from "./condition.ts";

const idle = defineProtocol({ name: "idle", init: () => [0], onMessage: {} });
const model = systemModel({ timing: asynchronous() });
const execution = executionOf(
  simulate(idle, { nodes: 1, model, faults: [pause("A", { atMs: 1, forMs: 2.5 })] }),
);

test("a pause ends after its length", () => {
  const at = (micros) => conditionAt(execution, execution.faults[0].event, micros);
  expect([at(3_499), at(3_500)]).toEqual(["paused", "up"]);
});
