import { expect, test } from "vitest";
import { reconcile } from "../../session/saved-work/cell-steps.ts";
import { isOutdated, untouched } from "../../session/saved-work/cell-work.ts";
import type { Version } from "../../session/saved-work/work.ts";

test("a saved edit stays current if only the names of imports change in its cell", () => {
  const original = 'import { simulate } from "@lightcone/simulation";\nsimulate(1);';
  const saved = { original, source: original.replace("1", "2"), isAside: false } as Version;
  const openedWith = (code: string) => reconcile(untouched(code), [saved], true);
  const renamed = original.replace("@", "");
  expect(openedWith(renamed).source).toBe(saved.source);
  expect(isOutdated(openedWith(renamed))).toBe(false);
  expect(isOutdated(openedWith(renamed.replace("1", "3")))).toBe(true);
});
