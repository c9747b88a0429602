/** Random transactions of concurrent clients. */
import { setTimeout as sleep } from "node:timers/promises";
import type pg from "pg";
import type { HistoryEvent, Value } from "@lightcone/simulation";
import { dice } from "../dice.ts";
import { openLog, renameAfterInfo } from "../history-log.ts";
import type { Server } from "./server.ts";
import { emptyTables, type Level, performStep, type Step, type Table, transact } from "./statements.ts";

/** Performs one step of the current transaction. */
type Perform = (step: Step) => Promise<Step>;
type Transaction = { readonly operation: Value; body(perform: Perform): Promise<Value> };
type Workload = {
  readonly table: Table;
  readonly setup: readonly Step[];
  /** The transaction with this number, from 0. */
  transaction(n: number, roll: (count: number) => number): Transaction;
  /** A transaction that reads the final state, after `count` others. */
  last(count: number): Transaction;
};

/** The number of concurrent clients. */
export const clientCount = 4;

/** Transactions choose from this number of keys. The oldest key is replaced regularly, so that lists stay short. */
const activeKeys = 5;
const transactionsPerKey = 10;

const ofSteps = (steps: readonly Step[]): Transaction => ({
  operation: { f: "txn", value: steps },
  async body(perform) {
    const done: Step[] = [];
    for (const step of steps) done.push(await perform(step));
    return done;
  },
});

const keyed = (table: Table, write: "append" | "w"): Workload => ({
  table,
  setup: [],
  transaction: (n, roll) =>
    ofSteps(
      Array.from({ length: 2 + roll(3) }, (_, place): Step => {
        const key = `k${Math.floor(n / transactionsPerKey) + roll(activeKeys)}`;
        return roll(5) < 3 ? ["r", key, null] : [write, key, 4 * n + place + 1];
      }),
    ),
  last: (count) =>
    ofSteps(
      Array.from({ length: Math.ceil(count / transactionsPerKey) + activeKeys - 1 }, (_, key) => [
        "r",
        `k${key}`,
        null,
      ]),
    ),
});

const accounts = ["a", "b", "c", "d", "e"];
const balanceOf = async (perform: Perform, account: string) =>
  (await perform(["r", account, null]))[2] as number;

/** Reads each account with a statement of its own. */
const audit: Transaction = {
  operation: { f: "read" },
  async body(perform) {
    const balances: Record<string, number> = {};
    for (const account of accounts) balances[account] = await balanceOf(perform, account);
    return balances;
  },
};

/** The client computes the new balances, as applications often do. It rolls back if the money is not there. */
const bank: Workload = {
  table: "registers",
  setup: accounts.map((account) => ["w", account, 20]),
  transaction(_, roll) {
    if (roll(2) === 0) return audit;
    const first = roll(accounts.length);
    const from = accounts[first]!;
    const to = accounts[(first + 1 + roll(accounts.length - 1)) % accounts.length]!;
    const amount = 1 + roll(5);
    return {
      operation: { f: "transfer", value: { from, to, amount } },
      async body(perform) {
        const source = await balanceOf(perform, from);
        const target = await balanceOf(perform, to);
        if (source < amount) throw new Error("insufficient funds");
        await perform(["w", from, source - amount]);
        await perform(["w", to, target + amount]);
        return null;
      },
    };
  },
  last: () => audit,
};

/** The workloads by name. */
export const workloads = { append: keyed("lists", "append"), registers: keyed("registers", "w"), bank };

/** Runs `count` transactions on empty tables. The first one of a bank and the last one of every workload run alone. */
export const runWorkload = (
  server: Server,
  { table, setup, transaction, last }: Workload,
  { level, seed, count }: { readonly level: Level; readonly seed: number; readonly count: number },
): Promise<readonly HistoryEvent[]> =>
  server.withConnections(clientCount, async (connections) => {
    const first = connections[0]!;
    await first.query(emptyTables);
    for (const step of setup) await performStep(first, table, step);
    const log = openLog();

    async function run(connection: pg.Client, { operation, body }: Transaction): Promise<void> {
      const complete = log.invoke(`c${connections.indexOf(connection) + 1}`, operation);
      // The pause after each statement lets transactions overlap, also on one core.
      const perform: Perform = (step) => performStep(connection, table, step).finally(() => sleep(1));
      complete(await transact(connection, level, () => body(perform)));
    }

    if (setup.length > 0) await run(first, last(0));
    let next = 0;
    await Promise.all(
      connections.map(async (connection) => {
        for (let n = next++; n < count; n = next++)
          await run(connection, transaction(n, dice(seed, `txn ${n}`)));
      }),
    );
    await run(first, last(count));
    return renameAfterInfo(log.events);
  });
