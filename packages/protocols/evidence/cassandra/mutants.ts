/** Cassandra with one rule broken, the property that detects it, and the scene in which it does. */
import { standardRules } from "../../src/cassandra/cassandra.ts";
import type { Operation } from "../../src/cassandra/operations.ts";
import { lastWriteStays, promise } from "../../src/cassandra/properties.ts";
import type { Rules } from "../../src/cassandra/state.ts";
import { linearizable } from "./properties.ts";
import type { Scene } from "./scene.ts";

export type BrokenCassandra = {
  readonly rules: Rules;
  readonly killedBy: string;
  readonly scene: Scene;
  /** Transactions that interrupt each other take too many steps to try every order, so a random walk draws the orders. */
  readonly strategy: "breadth-first" | "random-walk";
};

const write = (value: string, timestamp: number): Operation => ({ f: "write", key: "x", value, timestamp });
const cas = (to: string): Operation => ({ f: "cas", key: "x", from: null, to });
const read: Operation = { f: "read", key: "x" };

const twoWrites: Scene = { asks: { c1: [write("old", 1)], c2: [write("new", 2)], c3: [read] } };
export const twoClaims: Scene = {
  asks: { c1: [cas("c1"), { ...read, consistency: "SERIAL" }], c2: [cas("c2")] },
  ballots: 8,
};

const broken: Readonly<
  Record<string, readonly [string, Partial<Rules>, Scene, BrokenCassandra["strategy"]]>
> = {
  "the cell that comes last wins": [lastWriteStays, { winner: (_, b) => b }, twoWrites, "breadth-first"],
  "one answer is enough for any level": [
    linearizable,
    { isEnough: (answers) => answers >= 1 },
    { asks: { c1: [write("new", 1)], c2: [read] } },
    "breadth-first",
  ],
  "a read tells what a crash can still take back": [
    linearizable,
    { readsWaitForDisk: false },
    {
      asks: { c1: [write("new", 1)], c2: [read, read] },
      options: { commitLog: "batch", replicationFactor: 1 },
      crashes: 1,
    },
    "breadth-first",
  ],
  "a replica promises any ballot": [promise, { mayPromise: () => true }, twoClaims, "breadth-first"],
  "a replica accepts below its promise": [promise, { mayAccept: () => true }, twoClaims, "breadth-first"],
  "a transaction does not finish what another one has begun": [
    linearizable,
    { unfinished: () => null },
    twoClaims,
    "random-walk",
  ],
  "a transaction begins again though somebody has accepted its proposal": [
    linearizable,
    { mayTryAgain: () => true },
    twoClaims,
    "random-walk",
  ],
};

export const mutants: Readonly<Record<string, BrokenCassandra>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules, scene, strategy]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy, scene, strategy },
  ]),
);
