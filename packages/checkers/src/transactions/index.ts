/**
 * Checks histories of transactions for six isolation levels, by finding cycles of dependencies between the transactions
 * (Adya 1999; Kingsbury & Alvaro 2020). The verdict names each anomaly and gives the reason for each edge.
 *
 * @example
 * const skewed = historyOf([
 *   {
 *     client: "Ann",
 *     operation: { f: "txn", value: [["r", "x", null], ["append", "y", 1]] },
 *     result: [["r", "x", []], ["append", "y", 1]],
 *     from: 0,
 *     to: 10,
 *   },
 *   {
 *     client: "Bob",
 *     operation: { f: "txn", value: [["r", "y", null], ["append", "x", 2]] },
 *     result: [["r", "y", []], ["append", "x", 2]],
 *     from: 2,
 *     to: 12,
 *   },
 * ]);
 * checkTransactions(skewed);
 */
export {
  type AnomalyClass,
  type AnomalyKind,
  anomalyKinds,
  checkTransactions,
  type IsolationLevel,
  type LevelFinding,
  type TransactionAnomaly,
  type TransactionOptions,
  type TransactionVerdict,
  verdictSummary,
  verdictText,
} from "@lightcone/histories/transactions";
