/** @like wrong-ignores-log */
import { afterPayment, applyLog, type Bank, onceOnDisk, sayPaid } from "lightcone/protocols/stable-storage";

function pay(bank: Bank) {
  const balances = afterPayment(bank);
  const disk = { ...bank, log: balances };
  return [disk, onceOnDisk, sayPaid, applyLog] as const;
}

function recover(disk: Bank): Bank {
  const alice = disk.log?.alice || disk.alice;
  const bob = disk.log?.bob || disk.bob;
  return { ...disk, alice, bob };
}
