import { explore } from "@lightcone/checkers";
import { judge } from "@lightcone/checkers/judge";
import {
  afterPayment,
  applyLog,
  bank,
  onceOnDisk,
  sayPaid,
  writeAhead,
} from "@lightcone/protocols/stable-storage";
import { fileTransfer } from "@lightcone/protocols/transfer";
import { payments } from "@lightcone/protocols/two-generals";
import {
  asynchronous,
  crashRecovery,
  drop,
  type Fault,
  simulate,
  steady,
  systemModel,
  torn,
} from "@lightcone/simulation";
import { expect, test } from "vitest";

const explanationOf = (outcome) => judge({ "it works": () => outcome }).findings[0]!.account?.explanation;

const tearing = {
  nodes: 2,
  model: systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }), storage: torn() }),
  bounds: { crashes: 1 },
};

test("a bank's failure blames a crash only if there was one", () => {
  const hasty = bank({
    ...writeAhead,
    pay: (disk) => [{ ...disk, log: afterPayment(disk) }, sayPaid, onceOnDisk, applyLog],
  });
  const generous = bank({ ...writeAhead, pay: (disk) => [{ ...disk, bob: 10 }] });
  expect(explanationOf(explore(hasty, tearing))).toContain("confirmed a payment, but after a crash,");
  expect(explanationOf(explore(generous, tearing))).toBe(
    "Without any crash, Alice has 30 and Bob has 10, so the bank holds 40 instead of 30.",
  );
});

test("an overcharge blames a repeated call only if there was one", () => {
  function paying(fee: number, faults: Fault[]) {
    const protocol = payments({
      keyOf: String,
      charge: (account, _key, cents) => ({ ...account, charged: account.charged + cents + fee }),
    });
    return simulate(protocol, { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }), faults });
  }
  expect(explanationOf(paying(0, [drop("B", "A", { nth: 1 })]))).toContain("again when a call is repeated");
  expect(explanationOf(paying(1000, []))).toContain("too much for a payment");
});

test("a damaged file's failure names the place of the damage", () => {
  const transfer = fileTransfer({ checks: ["disk", "link", "transport"] });
  expect(explanationOf(explore(transfer, { nodes: 2, model: systemModel({ timing: asynchronous() }) }))).toBe(
    "The file is damaged in a computer's memory, but no check notices, and B accepts it.",
  );
});
