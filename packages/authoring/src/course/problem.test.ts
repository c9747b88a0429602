import { expect, test } from "vitest";
import { foldByCause } from "./problem.ts";

test("an error survives an earlier warning with the same cause", () => {
  const error = {
    file: "a.ts",
    line: 2,
    column: 1,
    message: "it throws",
    hint: "Correct it.",
    cause: "same",
  };
  expect(foldByCause([{ ...error, line: 1, severity: "warning" }, error])).toEqual([
    { ...error, details: ["Also at a.ts:1:1."] },
  ]);
});
