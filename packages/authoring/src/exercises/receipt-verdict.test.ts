import { expect, test } from "vitest";
import { verdictOn } from "./receipt-verdict.ts";

test.each([
  [false, [], false],
  [true, [], true],
  [false, ["setup"], true],
])(
  "a passing answer with another verdict (changed test: %s, changed cells: %j) is accepted: %s",
  (isTestChanged, cells, isSame) => {
    const judgment = { passes: true, verdict: "new", findings: [] };
    expect(verdictOn({ version: 2, verdict: "old" }, judgment, { isTestChanged, cells })).toMatchObject({
      passes: true,
      isSame,
    });
  },
);
