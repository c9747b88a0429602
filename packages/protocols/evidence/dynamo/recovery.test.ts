import {
  asynchronous,
  crash,
  crashRecovery,
  type Fault,
  restart,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { dynamo } from "../../src/dynamo/dynamo.ts";

const model = systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 2 }) });
const down = (node: string, atMs: number) => crash(node, { atMs });
const up = (node: string, atMs: number) => restart(node, { atMs });

it.each<[string, Fault[], boolean]>([
  ["both restart", [up("B", 4), down("A", 1), down("B", 2), up("A", 3)], true],
  ["only one restarts", [down("A", 1), down("B", 2), up("A", 3)], false],
  ["a node crashes again", [down("A", 1), up("A", 2), down("A", 3)], false],
  ["the restart comes first", [up("A", 1), down("A", 1)], false],
  ["the restart comes after the end", [down("A", 1), up("A", 99)], false],
  ["a selected node restarts", [crash(() => "A", { afterEvents: 4 }), up("A", 2)], true],
  ["another node than the selected one restarts", [crash(() => "A", { atMs: 1 }), up("B", 2)], false],
  ["the condition of the restart never holds", [down("A", 1), restart("A", { when: () => false })], false],
])("Dynamo knows whether crashed nodes come back if %s", (_, faults, holds) => {
  const run = simulate(dynamo(), { nodes: 4, model, faults, until: { timeMs: 50 } });
  expect(run.missingAssumptions).toEqual(holds ? [] : ["crashed nodes come back"]);
});
