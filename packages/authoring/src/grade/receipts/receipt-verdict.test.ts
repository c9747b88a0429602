import { judge } from "@lightcone/checkers/judge";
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

test("a check that never ran is not listed as failed or as changed", () => {
  const judgment = judge({ first: () => "It is late.", second: () => true }, { stopAtFailure: true });
  const changes = { isTestChanged: true, cells: [], sentences: ["The test has changed."] };
  expect(verdictOn({ version: 2 }, judgment, changes).details).toEqual([
    "✗ first: It is late.",
    'The answer passed when the receipt was made. Since then the check "first" changed.',
  ]);
});
