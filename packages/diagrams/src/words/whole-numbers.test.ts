import { expect, test } from "vitest";
import { brief, readable } from "./visible.ts";

test("a displayed text leaves out a number that does not fit, but the name of a move stays as it was saved", () => {
  expect(readable("pay 12500 now", 8)).toBe("pay …");
  expect(readable("pay 12500 now", 10)).toBe("pay 12500…");
  expect(brief("pay 12500 now", 8)).toBe("pay 125…");
});
