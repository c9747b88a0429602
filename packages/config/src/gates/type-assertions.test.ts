import { expect, test } from "vitest";
import { lintText } from "./lint-text.ts";

test.each([
  ['export { expectTypeOf } from "vitest";', "The compiler does not read tests"],
  ["// @ts-expect-error It is a number.\nexport const a: string = 1;", "ban-ts-comment"],
])("the lint rejects an assertion about types in a test: %j", async (text, message) => {
  expect(await lintText("packages/sandbox/src/broken.test.ts", text)).toEqual([
    expect.stringContaining(message),
  ]);
});
