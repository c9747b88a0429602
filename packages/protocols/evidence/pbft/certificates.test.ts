import { expect, it } from "vitest";
import { isPrepared } from "../../src/pbft/certificates.ts";
import { standardRules } from "../../src/pbft/index.ts";
import { standard } from "../../src/pbft/pbft.ts";

it.each([
  [["B", "C"], true],
  [["A", "B"], false],
  [["B", "B"], false],
])("§4.2 only different backups prepare a proposal of A: %j, %s", (senders, expected) => {
  const vote = (by: string, phase: string) => ({ by, value: { phase, view: 0, seq: 1, digest: "x" } });
  const proposal = { vote: vote("A", "pre-prepare"), request: null };
  const prepares = senders.map((by) => vote(by, "prepare"));
  const pbft = { options: standard, rules: standardRules };
  expect(isPrepared(pbft, proposal, prepares, { cluster: ["A", "B", "C", "D"] })).toBe(expected);
});
