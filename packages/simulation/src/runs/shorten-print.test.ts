import { expect, test } from "vitest";
import { capturePrints } from "./prints.ts";

const printed = (value: unknown) => capturePrints(() => console.log(value)).prints.lines[0]!.text;
const product = { reviews: "r".repeat(2_400), gallery: "g".repeat(900), price: 3 };

test.each([product, JSON.stringify(product)])(
  "a long print shortens its strings, and keeps its fields %#",
  (value) =>
    expect(printed(value)).toBe(
      `{"reviews":"${"r".repeat(30)}…" (2,400 characters),"gallery":"${"g".repeat(30)}…" (900 characters),"price":3}`,
    ),
);

test("a print that fits keeps its strings whole", () =>
  expect(printed([product.gallery])).toBe(`["${product.gallery}"]`));

test("a shortened string splits no escape and no emoji", () =>
  expect(printed(['"😀\n'.repeat(400)])).toBe(`["${'\\"😀\\n'.repeat(10)}…" (1,200 characters)]`));

test.each(["1, ".repeat(500), `"${"never closed ".repeat(100)}`])(
  "a long print without strings loses its end %#",
  (text) => expect(printed(text)).toBe(`${text.slice(0, 1_000)}…`),
);
