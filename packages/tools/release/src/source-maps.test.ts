import { SourceMap } from "node:module";
import { encode } from "@jridgewell/sourcemap-codec";
import { expect, test } from "vitest";
import { mappingsTo } from "./source-maps.mjs";

test("Node finds the positions in a kept source, and no source for the code between them", () => {
  const whole = encode([[[0, 0, 3, 0]], [[0, 1, 7, 0]], [[0, 1, 8, 0]], [[0, 0, 4, 2]]]);
  const mappings = mappingsTo(new Set([0]), whole);
  const map = new SourceMap({ version: 3, sources: ["ours.ts", "theirs.js"], names: [], mappings });

  expect(map.findEntry(0, 0)).toMatchObject({ originalSource: "ours.ts", originalLine: 3 });
  expect(map.findEntry(1, 0).originalSource).toBeUndefined();
  expect(map.findEntry(2, 5).originalSource).toBeUndefined();
  expect(map.findEntry(3, 0)).toMatchObject({
    originalSource: "ours.ts",
    originalLine: 4,
    originalColumn: 2,
  });
});
