import type { Execution } from "@lightcone/diagrams/executions";
import { expect, test } from "vitest";
import { readStepCode } from "./step-code.ts";

const chain = [{ id: "shop", source: "async function pay() {\n  await fetch(bank);\n}" }];

function marksOf(kind: string, resumedAt: string) {
  const execution = {
    nodes: ["front"],
    clients: 0,
    states: [{ waitsFor: [], resumedAt }],
    events: [{ kind, node: 0, before: 0, after: 0 }],
    envelopes: [],
  };
  return Object.fromEntries(readStepCode(chain)(execution as unknown as Execution, 0));
}

test("marks the await at which a service has resumed, and names the node", () => {
  expect(marksOf("timer", "line 2 of shop")).toEqual({
    shop: { line: 2, lastLine: 2, label: "front resumed here" },
  });
});

test("marks nothing for a crash, or for an await outside the cells", () => {
  expect(marksOf("crash", "line 2 of shop")).toEqual({});
  expect(marksOf("timer", "line 2 of library.ts")).toEqual({});
});
