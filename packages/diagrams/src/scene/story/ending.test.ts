import { crash, executionOf, scripted, simulate } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { eager, model } from "../../../test/scenes.ts";
import { stagingOf } from "../../scene.ts";
import { closingStep, verdictStress } from "./ending.ts";

const protocol = { ...eager, always: { "C stays empty": (nodes) => nodes[2].state === null } };
const workload = scripted([{ client: "Ann", atMs: 5, at: "A", operation: { f: "write", value: 7 } }]);
const execute = (faults = []) => executionOf(simulate(protocol, { nodes: 3, model, workload, faults }));
const idle = execute([crash("A", { atMs: 1 })]);

test("a move that avoids a violation by stopping all work is not good news", () => {
  const change = { original: stagingOf(execute()), turns: [], common: 0 };
  expect(closingStep(stagingOf(idle), [], change).stress).toEqual({
    text: "This time, nothing is violated.",
    tone: "neutral",
  });
});

test.each([
  [false, "✓ C stays empty."],
  [true, "✓ All checks hold in this run."],
])("checks that an idle run passes are not good news (with scenarios: %s)", (hasScenarios, text) => {
  const appearance = { checks: [{ sentence: "C stays empty" }], hasScenarios };
  expect(verdictStress(stagingOf({ ...idle, appearance }), null)).toEqual({
    text: expect.stringContaining(text),
    tone: "neutral",
  });
});
