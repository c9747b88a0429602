/** Two small protocols that must write to disk before they promise anything. */
export {
  type Accounts,
  afterPayment,
  applyLog,
  type Bank,
  bank,
  type BankOptions,
  noMoneyLost,
  onceOnDisk,
  paidForGood,
  paidOnce,
  type Rules,
  sayPaid,
  writeAhead,
} from "./bank.ts";
export { election, type ElectionOptions, oneLeader, type Voter } from "./election.ts";
export { bankMutants, electionMutants } from "./mutants.ts";
