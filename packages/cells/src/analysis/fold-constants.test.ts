import { expect, test } from "vitest";
import { foldConstants } from "./fold-constants.ts";

const units = "var SECOND = 1e3, MINUTE = 60 * SECOND;\n";

test.each([
  ["keep(24 * 3600 * SECOND);", "keep(86400000);"],
  ["keep(Date.now() + 5 * MINUTE);", "keep(Date.now() + 300000);"],
  ["keep((MINUTE + 30 * SECOND) / 2);", "keep(45000);"],
  ["keep(2 *\n  MINUTE);", "keep(120000\n);"],
  ["{ const SECOND = 1; keep(2 * SECOND, 2 * MINUTE); }", "{ const SECOND = 1; keep(2, 120000); }"],
])("computes the constants in %j", (code, folded) =>
  expect(foldConstants(units + code)).toBe(`var SECOND = 1e3, MINUTE = 60000;\n${folded}`),
);

test.each([
  "var tries = 0; tries++; keep(tries * 500);",
  "var unit = 5; (unit) => keep(2 * unit);",
  "var a = b * 2, b = a * 2;",
  'keep("1" + 2);',
])("leaves %j alone", (code) => expect(foldConstants(code)).toBe(code));
