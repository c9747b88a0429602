import { expect, test, vi } from "vitest";
import { onceForEachText } from "./read-once.ts";

test("a file is read again only if its text has changed", () => {
  const read = vi.fn((text: string, file: string) => `${file}: ${text}`);
  const once = onceForEachText(read);
  const results = [once("one", "a"), once("one", "b"), once("one", "a"), once("two", "a"), once("one", "a")];
  expect(results).toEqual(["a: one", "b: one", "a: one", "a: two", "a: one"]);
  expect(read).toHaveBeenCalledTimes(4);
});
