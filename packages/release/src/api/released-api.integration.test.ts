import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { file, header, releasedApi } from "../../tasks/released-api.mjs";

const copy = readFileSync(file, "utf8");

test("the gate compares with the latest release; if not, run `npm run generate`", () => {
  expect(copy.slice(0, header.length)).toBe(header);
});

test("nobody has edited the copy of the release's report", { tags: ["deep", "git"] }, () => {
  expect(copy).toBe(releasedApi());
});
