/**
 * Reads the recordings of real databases. The command that makes them is in `cli.ts`.
 *
 * @example
 * readRecordings(committed("postgres"), isPostgresNotes).map(({ name }) => name);
 */
export { isEtcdNotes } from "./comparison/compare.ts";
export type { EtcdNotes } from "./etcd/record.ts";
export { isPostgresNotes, type PostgresNotes } from "./postgres/record.ts";
export { committed, readRecordings, type Recording } from "./recording.ts";
