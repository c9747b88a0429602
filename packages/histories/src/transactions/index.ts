/** The check of isolation levels. `lightcone/checkers/transactions` publishes a few of these names. */
export { type AnomalyClass, type AnomalyKind, anomalyKinds } from "./anomaly-kinds.ts";
export { checkTransactions } from "./check-transactions.ts";
export { type IsolationLevel, isolationLevels, levelName } from "./levels.ts";
export { transactionLimits, type TransactionOptions } from "./options.ts";
export type * from "./verdict.ts";
export { anomalyTitle, levelsThat, verdictSummary, verdictText } from "./words.ts";
