import { expect, test } from "vitest";
import { shortened, textWidth } from "./type-size.ts";

test("a shortened text keeps its beginning and its final number", () => {
  expect(shortened("stock 1", textWidth("stock 1", "name"), "name")).toBe("stock 1");
  expect(shortened("stock 1", textWidth("st…1", "name"), "name")).toBe("st…1");
  expect(shortened("stock", textWidth("sto…", "name"), "name")).toBe("sto…");
  expect(shortened("stock 1", 5, "name")).toBe("");
});

test("a shortened number keeps its exponent", () => {
  const width = textWidth("ballot: 2.9…e+22", "name");
  expect(shortened("ballot: 2.9103830456733704e+22", width, "name")).toBe("ballot: 2.9…e+22");
  expect(shortened("2.9103830456733704e+22", textWidth("2.910…e+22", "name"), "name")).toBe("2.910…e+22");
});
