import { toTestId } from "@lightcone/cells/exercises";
import type { CellError } from "@lightcone/cells/runtime";
import { expect, test } from "vitest";
import { describeError, describeStall } from "./answer-errors.ts";

const chain = [
  { id: "pay", source: "for (;;)\n  try { btoa(card); } catch {}" },
  { id: toTestId("pay"), source: "secret();" },
];
const request = { chain, seed: 1, budget: 100, withEvidence: true } as const;
const names = [{ kind: "undefined", name: "btoa", cell: "pay", line: 2 }] as const;
const loop = { cell: "pay", line: 1, hint: "It was last seen in the loop on line 1." };
const endless: CellError = { ...loop, kind: "budget", column: null, message: "It never ends." };

test("an endless retry is blamed on the missing name that it catches", () => {
  expect(describeError(request, endless, names)).toEqual({
    text: expect.stringContaining("Line 2: `btoa` does not exist here."),
    code: "try { btoa(card); } catch {}",
  });
  expect(describeStall(request, loop, names)).toMatch(/^Line 2: `btoa` does not .* reads: try \{ btoa/);
});

test("any other endless loop is quoted", () => {
  expect(describeError(request, endless, [])).toEqual({ text: "Line 1: It never ends.", code: "for (;;)" });
  expect(describeStall(request, loop, [])).toBe(`${loop.hint} The line reads: for (;;)`);
});

test("the code of a test is never quoted", () => {
  const cell = toTestId("pay");
  const inTest = [{ ...names[0], cell, line: 1 }];
  expect(describeError(request, { ...endless, cell }, inTest)).toEqual({ text: "It never ends." });
});
