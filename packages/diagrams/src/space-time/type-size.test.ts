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

test.each([
  ["takes 100 ms)", ["100"]],
  ["takes 12,500 ms)", ["12,500"]],
  ["braucht 12.500 ms)", ["12.500"]],
  ["the balance is 3.25", ["3.25"]],
  ["the balance is -25", ["-25"]],
])("no width turns the number in “%s” into another one", (text, expected) => {
  const widths = Array.from({ length: 200 }, (_, width) => width);
  const numbers = widths.flatMap((width) => shortened(text, width, "name").match(/-?\d[\d.,]*/g) ?? []);
  expect([...new Set(numbers)]).toEqual(expected);
});
