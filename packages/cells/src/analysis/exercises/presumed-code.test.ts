import { expect, test } from "vitest";
import { hasCode, listPresumedCode } from "./presumed-code.ts";

const solution = "const mayPay = (total, balance, limit) => total <= balance && total <= limit;";

test("only a quotation of the mistake is presumed", () => {
  const feedback = "`balance + limit` is too much. Compare `total` with `Math.min`.";
  const wrong = `/** ${feedback} */ const mayPay = (total, balance, limit) => total <= balance + limit;`;
  expect(listPresumedCode(feedback, wrong, solution)).toEqual(["balance + limit"]);
});

test("spaces do not count, and neither do comments", () => {
  expect(hasCode("return total<=balance+limit", "balance + limit")).toBe(true);
  expect(hasCode("return total <= limit // not balance + limit", "balance + limit")).toBe(false);
});
