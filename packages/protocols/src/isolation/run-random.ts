/** Runs random transactions on the database, in a random order of their statements. */
import { draw, type HistoryEvent, Mistake, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { Database, type Statement } from "./isolation.ts";
import { type LevelName, type Rules, rulesOf } from "./levels.ts";
import { historyOfTransactions, type Transaction } from "./transaction.ts";

/** The options of `runRandom`. */
export type RandomOptions = {
  readonly level: LevelName | Rules;
  /** Default: 1. */
  readonly seed?: number;
  /** Default: 100; at most 100,000. */
  readonly transactions?: number;
  /** The number of transactions that run at the same time. Default: 4; at most 32. */
  readonly clients?: number;
  /** The number of lists in use at one time. Fewer lists cause more conflicts. Default: 4. */
  readonly keys?: number;
  /** With replicas, a third of the transactions only read, on a random replica. Default: 0; at most 8. */
  readonly replicas?: number;
  /** Whether replicas may apply independent transactions in another order than that of their commits. Default: false. */
  readonly reorders?: boolean;
};

/** What random transactions did. */
export type RandomRun = {
  /** What the clients saw, for `checkTransactions`. */
  readonly history: readonly HistoryEvent[];
  /** The number of transactions that the database aborted. They are not tried again. */
  readonly aborted: number;
  /** The number of transactions that had to wait for a lock. */
  readonly waited: number;
};

/** A list with this many appends is replaced by a new key, so that reads stay short. */
const appendsPerKey = 16;
/** One client in this many aborts its own transaction. */
const abortsOneIn = 20;
/** The number of commits that a replica may lag behind before it has to apply one. */
const longestLag = 4;

/**
 * Runs random transactions with two to four reads and appends each. Every appended number is unique, so the history
 * reveals the order of the writes.
 *
 * @example
 * const _run = runRandom({ level: "snapshot isolation", seed: 7 });
 * ({ aborted: _run.aborted, waited: _run.waited });
 */
export function runRandom(options: RandomOptions): RandomRun {
  const { level, seed, transactions, clients, keys, replicas, reorders } = withDefaults(options);
  const database = new Database(rulesOf(level, "runRandom"));
  const chance = stream(seed, "transactions");
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(chance, draws++) * bound);
  const plan = planner(keys, below);
  const backlogs = Array.from({ length: replicas }, (): Transaction[] => []);
  const open = new Map<number, { readonly transaction: Transaction; readonly statements: Statement[] }>();
  const waited = new Set<Transaction>();
  let aborted = 0;

  while (database.transactions.length < transactions || open.size > 0) {
    backlogs.forEach((backlog, i) => {
      if (backlog.length > 0 && (backlog.length > longestLag || below(30) === 0))
        database.apply(`replica ${i}`, backlog.splice(reorders ? below(backlog.length) : 0, 1));
    });
    const client = below(clients);
    if (!open.has(client)) {
      if (database.transactions.length === transactions) continue;
      const replica = replicas > 0 && below(3) === 0 ? `replica ${below(replicas)}` : null;
      const transaction = database.begin(`T${database.transactions.length + 1}`, `c${client + 1}`, replica);
      open.set(client, { transaction, statements: plan(replica !== null) });
    }
    const { transaction, statements } = open.get(client)!;
    const answer = database.execute(transaction, statements[0]!);
    if (answer.kind === "waits") waited.add(transaction);
    else statements.shift();
    if (answer.kind === "aborted") aborted++;
    if (transaction.status !== "running") open.delete(client);
    if (transaction.status === "committed" && transaction.writtenKeys.size > 0)
      for (const backlog of backlogs) backlog.push(transaction);
  }
  return { history: historyOfTransactions(database.transactions), aborted, waited: waited.size };
}

/** Returns a function that makes the statements of the next transaction. */
function planner(keys: number, below: (bound: number) => number): (isReadOnly: boolean) => Statement[] {
  const appends = Array<number>(keys).fill(0);
  const access = (isReadOnly: boolean): Statement => {
    const slot = below(keys);
    const key = `k${slot + 1 + keys * Math.floor(appends[slot]! / appendsPerKey)}`;
    if (isReadOnly || below(2) === 0) return { kind: "read", keys: [key], isForUpdate: false };
    return { kind: "append", key, value: (appends[slot]!++ % appendsPerKey) + 1 };
  };
  return (isReadOnly) => [
    ...Array.from({ length: 2 + below(3) }, () => access(isReadOnly)),
    { kind: below(abortsOneIn) === 0 ? "abort" : "commit" },
  ];
}

function withDefaults(options: RandomOptions): Required<RandomOptions> {
  if (typeof options !== "object" || options === null)
    throw new Mistake('runRandom needs a level: write runRandom({ level: "read committed" }).');
  const {
    level,
    seed = 1,
    transactions = 100,
    clients = 4,
    keys = 4,
    replicas = 0,
    reorders = false,
  } = options;
  const complete = { level, seed, transactions, clients, keys, replicas, reorders };
  checkedOptions("runRandom", options, Object.keys(complete));
  requireRanges("runRandom", {
    seed: [seed, whole(0, Number.MAX_SAFE_INTEGER)],
    transactions: [transactions, whole(1, 100_000)],
    clients: [clients, whole(1, 32)],
    keys: [keys, whole(1, 100_000)],
    replicas: [replicas, whole(0, 8)],
  });
  if (typeof reorders !== "boolean")
    throw new Mistake(`reorders of runRandom is ${String(reorders)}: give true or false.`);
  return complete;
}
