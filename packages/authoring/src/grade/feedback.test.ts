import { expect, test } from "vitest";
import { publicParts } from "./feedback.ts";

test("feedback has the protocol's explanation in place of the bare name of a property", () => {
  const finding = { check: "elects", passes: false, says: "“one leads” is violated." };
  const account = { violation: { property: "one leads" }, explanation: "A and B lead." };
  const findings = [{ ...finding, evidence: JSON.stringify({ ...finding, account }) }];
  const judged = { subject: { exercise: {} }, results: [{ passes: false, findings }], starter: [] };
  expect(publicParts(judged as never, undefined)).toMatchObject([{ text: "✗ elects\n  A and B lead." }]);
});
