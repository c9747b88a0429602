import { type HistoryEvent, type Meter, Mistake } from "@lightcone/simulation";
import { checkedOptions, isRecord, orInfinity, requireRanges, whole } from "@lightcone/simulation/parts";
import { isTooDeep } from "./reading/steps.ts";
import { checkSteps } from "./check-steps.ts";
import { transactionLimits, type TransactionOptions } from "./options.ts";
import { shown } from "./phrases.ts";
import { checkTotals } from "./totals/check-totals.ts";
import type { TransactionVerdict } from "./verdict.ts";
import { totalsWorkloadOf } from "./workload.ts";

/**
 * Checks which isolation levels a history of transactions satisfies, and explains each anomaly that it finds.
 *
 * A transaction is an operation `{ f: "txn", value: steps }`. A step is `["r", key, null]`, `["w", key, value]`,
 * `["append", key, value]` or `["add", key, value]`. The result repeats the steps, with the values that were read.
 * `"read"` and `"write"` mean the same as `"r"` and `"w"`. The check also accepts bank transfers, and one set
 * with `add` and `read`.
 *
 * A level holds if some order of the writes satisfies it, and is violated if no order does. Otherwise it is unknown,
 * and the verdict says why. A transaction with an unknown outcome counts as committed only if a read saw it. If an
 * anomaly could also be a read of its rolled-back data, read uncommitted stays unknown.
 *
 * A read of a bank returns a record of balances, a list of `[account, balance]` pairs, or a list in which the index is
 * the account. Amounts may have six decimal places. The accounts must exist before the history begins, and each committed
 * transfer must move its whole amount. The initial balances are not needed. A level of a bank holds only if the check
 * finds an order of the transfers, so the two weakest levels stay unknown after a wrong total. Many transfers with unknown
 * outcomes can keep it from proving that no order exists.
 *
 * For a whole set, one committed read is enough to decide all six levels. Operations with different `key` fields belong
 * to independent banks or sets.
 *
 * Throws a `Mistake` if the events are not such a history, or exceed a limit such as 2,000,000 transactions. The check
 * reports its work to the host's `meter`.
 *
 * @example
 * const _increment = (client: string, value: number, from: number) => ({
 *   client,
 *   operation: { f: "txn", value: [["r", "x", null], ["w", "x", value]] },
 *   result: [["r", "x", 0], ["w", "x", value]],
 *   from,
 *   to: from + 10,
 * });
 * checkTransactions(historyOf([_increment("Ann", 1, 0), _increment("Bob", 2, 3)]), { initial: 0 });
 */
export function checkTransactions(
  history: readonly HistoryEvent[],
  options: TransactionOptions = {},
  meter: Meter | null = null,
): TransactionVerdict {
  checkEvents(history);
  checkOptions(options);
  const workload = totalsWorkloadOf(history);
  return workload === null
    ? checkSteps(history, options, meter)
    : checkTotals(history, workload, options, meter);
}

const eventKinds = new Set<unknown>(["invoke", "ok", "fail", "info"]);

function checkEvents(history: unknown): void {
  const advice = "give a list of events, such as run.history or the result of historyOf.";
  if (!Array.isArray(history))
    throw new Mistake(`checkTransactions was called with ${shown(history)}: ${advice}`);
  const place = history.findIndex((event: Partial<HistoryEvent> | null) => !eventKinds.has(event?.kind));
  if (place >= 0)
    throw new Mistake(`history[${place}] is ${shown(history[place])}, which is not an event: ${advice}`);
}

/** For each option: whether a value is allowed, and what to give instead. */
const expected: Readonly<Record<keyof TransactionOptions, readonly [(value: unknown) => boolean, string]>> = {
  initial: [
    (value) => !isTooDeep(value, transactionLimits.depth),
    `a value with at most ${transactionLimits.depth} levels`,
  ],
  total: [Number.isFinite, "a number"],
  accounts: [Array.isArray, "a list of names"],
  allowsNegativeBalances: [(value) => typeof value === "boolean", "true or false"],
  allowsInternalAnomalies: [(value) => typeof value === "boolean", "true or false"],
  limit: [isRecord, "a record such as { steps: 10_000_000 }"],
  onPartial: [(value) => typeof value === "function", "a function"],
};

/** Throws a `Mistake` for an option that does not exist or has an impossible value. */
function checkOptions(options: TransactionOptions): void {
  if (!isRecord(options))
    throw new Mistake(
      `checkTransactions was called with the options ${shown(options)}: give a record such as { initial: 0 }.`,
    );
  checkedOptions("The options record of checkTransactions", options, Object.keys(expected));
  for (const [name, [isAllowed, advice]] of Object.entries(expected)) {
    const value = options[name as keyof TransactionOptions];
    if (value !== undefined && !isAllowed(value))
      throw new Mistake(`checkTransactions was called with ${name} = ${shown(value)}: give ${advice}.`);
  }
  checkedOptions("The limit of checkTransactions", options.limit ?? {}, ["steps"]);
  const steps = orInfinity(whole(0, Number.MAX_SAFE_INTEGER), "for no limit");
  requireRanges("checkTransactions", { "limit.steps": [options.limit?.steps ?? 0, steps] });
}
