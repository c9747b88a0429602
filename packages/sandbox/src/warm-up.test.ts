import { executeChain } from "@lightcone/cells/runtime";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { warmUp } from "./warm-up.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function begin(...samples: readonly string[]) {
  const values: string[] = [];
  const warming = warmUp(
    { always: samples, byWord: { many: ["5;", "6;"], rare: ["7;"] } },
    (request) =>
      executeChain(request, {
        library: { names: [], modules: () => ({}), present: () => null },
        realm: globalThis,
        emit: (output) => void (output.kind === "value" && values.push(output.text)),
      }),
    globalThis,
  );
  return { values, cancel: warming.end, expectCells: warming.expect };
}

test("RUN-5 a waiting worker runs every sample, even after one that fails", () => {
  const { values } = begin("2;", "throw 3;", "4;");
  vi.runAllTimers();
  expect(values).toEqual(["1", "2", "4"]);
});

test("RUN-5 a task waits for no sample that has not begun", () => {
  const { values, cancel } = begin("2;", "3;");
  expect(values).toEqual([]);
  vi.advanceTimersToNextTimer();
  cancel();
  vi.runAllTimers();
  expect(values).toEqual(["1"]);
});

test("RUN-6 a waiting worker parses the expected cells that are not long, and runs none of them", () => {
  const { values, expectCells } = begin();
  vi.runAllTimers();
  expectCells([
    { id: "short", source: "2;" },
    { id: "long", source: "3;".repeat(5_001) },
    { id: "broken", source: "const" },
  ]);
  let steps = 0;
  for (; vi.getTimerCount() > 0; steps += 1) vi.advanceTimersToNextTimer();
  expect({ steps, values }).toEqual({ steps: 2, values: ["1"] });
});

test("RUN-6 a waiting worker runs the samples for the words in the expected cells, once", () => {
  const { values, expectCells } = begin();
  expectCells([
    { id: "a", source: "const many = 2;" },
    { id: "b", source: "many;" },
  ]);
  vi.runAllTimers();
  expect(values).toEqual(["1", "5", "6"]);
});
