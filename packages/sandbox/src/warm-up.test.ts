import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { warmUp } from "./warm-up.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function begin(...samples: readonly string[]) {
  const values: string[] = [];
  const cancel = warmUp(
    samples,
    {
      library: { names: [], doors: () => ({}), present: () => null },
      realm: globalThis,
      emit: (output) => void (output.kind === "value" && values.push(output.text)),
    },
    globalThis,
  );
  return { values, cancel };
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
