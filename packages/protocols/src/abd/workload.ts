/** Clients of a register. The first ones write, each value different; the others read. */
import { closedLoop, type Workload } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Operation } from "./abd.ts";
import { readersAndWritersOptions } from "./option-rules.ts";

/**
 * The clients never give up: a slow operation may still take effect.
 *
 * @example
 * simulate(abd(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   workload: readersAndWriters({ writers: 1, readers: 2, operations: 2 }),
 * }).history;
 */
export const readersAndWriters = (options: {
  readonly writers: number;
  readonly readers: number;
  /** Per client. */
  readonly operations?: number;
  readonly thinkMs?: readonly [number, number];
}): Workload => {
  const {
    writers,
    readers,
    operations = 1,
    thinkMs = [0, 60],
  } = checkedOptions("readersAndWriters", options, readersAndWritersOptions, ["writers", "readers"]);
  const clients = Array.from({ length: writers + readers }, (_, i) => `c${i + 1}`);
  const operation = (n: number, client: string): Operation =>
    clients.indexOf(client) < writers ? { f: "write", value: `${client} ${n}` } : { f: "read" };
  return closedLoop({
    clients,
    operations,
    think: { betweenMs: thinkMs },
    mix: [{ operation }],
    timeoutMs: 24 * 3_600_000,
  });
};
