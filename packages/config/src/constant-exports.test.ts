import { expect, test } from "vitest";
import * as exported from "./covered.ts";

test("a test reads an imported name without a getter", () => {
  expect(Object.getOwnPropertyDescriptor(exported, "deep")).toMatchObject({ value: exported.deep });
});
