/** Records one workload or script at one isolation level. */
import type { Recording } from "../recording.ts";
import { runScript } from "./run-script.ts";
import { scripts } from "./scripts.ts";
import { type Server, settings } from "./server.ts";
import { type Level, levels } from "./statements.ts";
import { clientCount, runWorkload, workloads } from "./workloads.ts";

/** The name of a random workload or a script. */
export type WorkloadName = keyof typeof workloads | keyof typeof scripts;

/** All names, random workloads first. */
export const workloadNames = [...Object.keys(workloads), ...Object.keys(scripts)] as readonly WorkloadName[];

/** Whether the workload is random, and so depends on a seed and a count. */
export const isRandom = (name: WorkloadName): name is keyof typeof workloads =>
  Object.hasOwn(workloads, name);

/** How a history of PostgreSQL was made. */
export type PostgresNotes = {
  readonly version: string;
  readonly settings: readonly string[];
  readonly workload: WorkloadName;
  readonly level: Level;
} & (
  | { readonly seed: number; readonly transactions: number; readonly clients: number }
  | { readonly transcript: readonly string[] }
);

/** Whether these are the notes of a recording of PostgreSQL. */
export const isPostgresNotes = (notes: unknown): notes is PostgresNotes =>
  levels.includes((notes as PostgresNotes | null)?.level as Level);

/** Records one history on empty tables. */
export async function recordPostgres(
  server: Server,
  workload: WorkloadName,
  options: { readonly level: Level; readonly seed: number; readonly count: number },
): Promise<Recording<PostgresNotes>> {
  const { level, seed, count } = options;
  const name = `${workload}-${level}`;
  const notes = { version: server.version, settings, workload, level };
  if (isRandom(workload)) {
    const history = await runWorkload(server, workloads[workload], options);
    return { name, history, notes: { ...notes, seed, transactions: count, clients: clientCount } };
  }
  const { history, transcript } = await runScript(server, scripts[workload], level);
  return { name, history, notes: { ...notes, transcript } };
}
