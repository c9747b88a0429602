/** The SQL of transactions, and the meaning of their errors. */
import pg from "pg";
import type { Value } from "@lightcone/simulation";
import type { Ending } from "../history-log.ts";

/** The levels that PostgreSQL accepts. */
export const levels = ["read-uncommitted", "read-committed", "repeatable-read", "serializable"] as const;
/** One of `levels`. */
export type Level = (typeof levels)[number];

/** Begins a transaction at this level. */
export const begin = (level: Level): string =>
  `BEGIN ISOLATION LEVEL ${level.replace("-", " ").toUpperCase()}`;

/** Each key is a row, whose value is a list or a number. */
export type Table = "lists" | "registers";

/** Creates empty tables. */
export const emptyTables = `
  DROP TABLE IF EXISTS lists, registers;
  CREATE TABLE lists (key text PRIMARY KEY, value integer[] NOT NULL);
  CREATE TABLE registers (key text PRIMARY KEY, value integer NOT NULL)`;

/** One step of a transaction. A read has null in a request, and the value that it found in a result. */
export type Step = readonly ["append" | "w", string, number] | readonly ["r", string, Value];

/** The statement of a step. Keys and values come only from the recorder's own workloads. */
export function sqlOf(table: Table, [f, key, value]: Step): string {
  if (f === "r") return `SELECT value FROM ${table} WHERE key = '${key}'`;
  const [first, next] = f === "w" ? [value, value] : [`ARRAY[${value}]`, `lists.value || ${value}`];
  return `INSERT INTO ${table} VALUES ('${key}', ${first}) ON CONFLICT (key) DO UPDATE SET value = ${next}`;
}

/** Performs a step, and returns it with the value that it read. */
export async function performStep(connection: pg.Client, table: Table, step: Step): Promise<Step> {
  const { rows } = await connection.query<{ value: Value }>(sqlOf(table, step));
  return step[0] === "r" ? ["r", step[1], rows[0]?.value ?? null] : step;
}

/**
 * A transaction that never sent COMMIT has certainly failed. So has one whose COMMIT was refused with a serialization
 * failure or a deadlock. After any other error of COMMIT, the outcome is unknown.
 */
export function endingOfError(error: unknown, hasSentCommit: boolean): Ending {
  const code = error instanceof pg.DatabaseError ? error.code : undefined;
  const isCertain = !hasSentCommit || code === "40001" || code === "40P01";
  const { message } = error as Error;
  return { kind: isCertain ? "fail" : "info", result: code ? `${code} ${message}` : message };
}

/** Runs `body` in a transaction, once. */
export async function transact(
  connection: pg.Client,
  level: Level,
  body: () => Promise<Value>,
): Promise<Ending> {
  let hasSentCommit = false;
  try {
    await connection.query(begin(level));
    const result = await body();
    hasSentCommit = true;
    await connection.query("COMMIT");
    return { kind: "ok", result };
  } catch (error) {
    await connection.query("ROLLBACK").catch(() => connection.end()); // never commit the rest of it later
    return endingOfError(error, hasSentCommit);
  }
}
