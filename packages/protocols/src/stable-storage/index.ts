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
  type Rules,
  sayPaid,
  writeAhead,
} from "./bank.ts";
export { election, type ElectionOptions, type Voter } from "./election.ts";
