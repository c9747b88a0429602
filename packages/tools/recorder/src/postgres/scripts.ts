/** Fixed interleavings that each try to produce one anomaly. All start with x = 10 and y = 20. */
import type { Step, Table } from "./statements.ts";

/** The next action of a transaction. A transaction begins just before its first action. */
export type Line = readonly [transaction: string, action: Step | "COMMIT" | "ROLLBACK"];

/** Actions in the order in which the recorder sends them. */
export type Script = { readonly table: Table; readonly lines: readonly Line[] };

const transaction = (name: string) => ({
  reads: (key: string): Line => [name, ["r", key, null]],
  writes: (key: string, value: number): Line => [name, ["w", key, value]],
  appends: (key: string, value: number): Line => [name, ["append", key, value]],
  commits: [name, "COMMIT"] as Line,
  rollsBack: [name, "ROLLBACK"] as Line,
});
const ann = transaction("Ann");
const bob = transaction("Bob");
const cat = transaction("Cat");
const onRegisters = (...turns: (readonly Line[])[]): Script => ({ table: "registers", lines: turns.flat() });

/** The scripts, by the name of their anomaly. */
export const scripts = {
  "dirty-write": {
    table: "lists",
    lines: [
      ann.appends("x", 11),
      bob.appends("x", 12),
      bob.appends("y", 22),
      ann.appends("y", 21),
      ann.commits,
      bob.commits,
    ],
  },
  "aborted-read": onRegisters([ann.writes("x", 11)], [bob.reads("x")], [ann.rollsBack], [bob.commits]),
  "intermediate-read": onRegisters(
    [ann.writes("x", 11)],
    [bob.reads("x")],
    [ann.writes("x", 12), ann.commits],
    [bob.commits],
  ),
  "non-repeatable-read": onRegisters(
    [ann.reads("x")],
    [bob.reads("x"), bob.writes("x", 11), bob.commits],
    [ann.reads("x"), ann.commits],
  ),
  "lost-update": onRegisters(
    [ann.reads("x"), bob.reads("x")],
    [ann.writes("x", 11), bob.writes("x", 12)],
    [ann.commits, bob.commits],
  ),
  "read-skew": onRegisters(
    [ann.reads("x")],
    [bob.reads("x"), bob.reads("y"), bob.writes("x", 5), bob.writes("y", 25), bob.commits],
    [ann.reads("y"), ann.commits],
  ),
  "write-skew": onRegisters(
    [ann.reads("x"), ann.reads("y"), bob.reads("x"), bob.reads("y")],
    [ann.writes("x", 11), bob.writes("y", 21)],
    [ann.commits, bob.commits],
  ),
  "read-only-anomaly": onRegisters(
    [ann.reads("x"), ann.reads("y")],
    [bob.reads("y"), bob.writes("y", 21), bob.commits],
    [cat.reads("x"), cat.reads("y"), cat.commits],
    [ann.writes("x", 11), ann.commits],
  ),
} as const satisfies Record<string, Script>;
