import type { Value } from "@lightcone/simulation";
import type { ReadOptions } from "../history/read-history.ts";
import { type ModelName, modelNames } from "../specifications/models.ts";
import {
  type IsolationLevel,
  isolationLevels,
  type StrongLevel,
  strongLevels,
} from "../transactions/levels.ts";

/** The data types whose histories are checked for isolation levels. */
export const transactionTypes = [
  "list-append",
  "rw-register",
  "set-add",
  "mixed",
  "whole-set",
  "bank",
] as const;

/** A data type whose histories are checked for isolation levels. */
export type TransactionType = (typeof transactionTypes)[number];

/** A data type of a history: an object that is checked for linearizability, or a transactional workload. */
export type DataType = ModelName | TransactionType;

/** All values of the option `model`. */
export const dataTypes: readonly DataType[] = [...modelNames, ...transactionTypes];

/** The levels that every report lists. The option `level` also takes `strongLevels`. */
export const levelNames = isolationLevels;

/** An isolation level. */
export type Level = IsolationLevel;

/** The level that decides the outcome if the option `level` is left out. */
export const defaultLevel: Level = "strict-serializable";

/** All values of the option `workload`. */
export const workloadNames = [
  "echo",
  "unique-ids",
  "broadcast",
  "g-set",
  "g-counter",
  "pn-counter",
  "lin-kv",
  "txn-list-append",
  "txn-rw-register",
  "kafka",
] as const;

/**
 * A workload of Maelstrom. Besides its own promises, each workload has these rules:
 *
 * - **Progress.** Each kind of request must succeed at least once, and so must a final request, if there are any.
 * - **Final reads** have the field `:final?`. If none has it, they are the reads that begin at least 5 seconds after the
 *   last update, or in a file without times, at any point after it. If one fails, convergence is unknown.
 * - **Agreement.** The nodes' final reads of a broadcast, set or counter must be equal. If they differ only by updates
 *   with an unknown outcome, convergence is unknown, because one may have taken effect between two reads. It is violated
 *   if a set lacks a value that an earlier read returned, or if two counters still differ a second or more later.
 * - **Availability.** The two errors of `lin-kv` count as successes. With `failMeans: "not"`, they count as failures
 *   that say nothing, as in Maelstrom.
 * - **No read from the future.** No transaction reads a value that was not yet sent.
 *
 * A check is untested if the history lacks the situation that it needs. It fails if the program prevented that situation:
 *
 * - Every workload needs a success of each kind of request. It fails if all tries failed; with faults and a successful
 *   final request, that takes 10 tries.
 * - `unique-ids` needs two ids.
 * - Broadcasts, sets and counters need a final read, and a read that is not empty or 0.
 * - `lin-kv` needs a read of a value, and a `cas` that swaps.
 * - Transactions need a read of another transaction's write, and reads that are not all equal. They fail if 20 reads of
 *   written keys found nothing.
 * - `kafka` needs a log with two messages, and a polled message. It fails if 20 polls found nothing. If the history
 *   shows offsets, it also needs a listed offset beyond the first message of its log, and fails if 20 listings missed a
 *   commit at their own node.
 */
export type WorkloadName = (typeof workloadNames)[number];

/** All values of the options `level` and `consistencyModels`. */
export const consistencyModelNames: readonly (Level | StrongLevel)[] = [...levelNames, ...strongLevels];

/**
 * The options of `examine`: those of `readHistory`, and those of the check.
 *
 * Without `initial`, the check begins with the usual value, such as null. If that fails, it tries the values that the
 * first operations saw:
 *
 * - If one value explains the history and no operation writes it, the verdict uses and names it, provided that it is
 *   0, false or empty.
 * - The history is unclear if the value is another one, or if several values explain it. The same holds for a value
 *   that is written to another key or does not fit all keys, and for a 0 that an operation also writes.
 * - Any other value that an operation writes or tries to write leaves the history invalid, because the read may have
 *   come from the future.
 *
 * A counter, set or log takes its initial value only from a read that returned before any update began. The registers of
 * a multi-register begin with the first values that are read, unless such a value identifies a write.
 *
 * Without `model`, a `level` makes the check treat a multi-register as "rw-register", and a set that only grows as
 * "whole-set". With `consistency: "eventual"`, if some final reads begin 5 seconds or more after the last update, only
 * those are compared.
 */
export type ExamineOptions = Omit<ReadOptions, "onProgress"> & {
  /** The data type. By default, `examine` recognizes it from the operations. */
  readonly model?: DataType;
  /** For transactions: the level that decides the outcome. Default: "strict-serializable". */
  readonly level?: Level | StrongLevel;
  /** For sets, counters and queues: "eventual" judges only what they hold at the end. Default: "linearizable". */
  readonly consistency?: "linearizable" | "eventual";
  /** Checks the history by the promises of this workload of Maelstrom, including progress. */
  readonly workload?: WorkloadName;
  /** With `workload`: the levels that transactions must satisfy. Default: "strict-serializable". */
  readonly consistencyModels?: readonly (Level | StrongLevel)[];
  /** With `workload`: the share of requests that must succeed, from 0 to 1. */
  readonly availability?: number;
  /** The initial state of the object or of each key, or a record with a state for each key. */
  readonly initial?: Value;
  /** For a bank: the sum of all balances. */
  readonly total?: number;
  /** For a bank: the accounts that every read must list. */
  readonly accounts?: readonly (string | number)[];
  /** For a bank: whether a balance may be below zero. By default, such a balance is reported but rules out no level. */
  readonly allowsNegativeBalances?: boolean;
  /** For transactions: whether the two weakest levels allow the anomaly `internal`. Default: only with `workload`. */
  readonly allowsInternalAnomalies?: boolean;
  /** The configurations that a search for a linearization may keep (5,000,000), or `limit.steps` for transactions. */
  readonly limit?: number;
};

/** Whether histories of a data type are checked for isolation levels. */
export const isTransactional = (model: string): model is TransactionType =>
  (transactionTypes as readonly string[]).includes(model);
