/** Levels with one mechanism removed, and the isolation level whose check must catch each of them. */
import type { IsolationLevel } from "@lightcone/checkers/transactions";
import type { LevelName, Rules } from "../../src/isolation/index.ts";
import { levels } from "../../src/isolation/levels.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

const mutant = (level: LevelName, broken: Partial<Rules>, killedBy: IsolationLevel): Mutant<Rules> => ({
  protocol: { ...levels[level], ...broken },
  killedBy,
});

export const mutants: Readonly<Record<string, Mutant<Rules>>> = {
  "writes take no locks": mutant("read uncommitted", { locksWrites: false }, "read-uncommitted"),
  "reads see uncommitted writes": mutant("read committed", { reads: "newest write" }, "read-committed"),
  "reads take no locks": mutant("repeatable read", { locksReads: false }, "repeatable-read"),
  "each read has a new snapshot": mutant(
    "snapshot isolation",
    { reads: "newest commit" },
    "snapshot-isolation",
  ),
  "both writers commit": mutant("snapshot isolation", { firstCommitterWins: false }, "snapshot-isolation"),
  "a writer overlooks a running writer": mutant(
    "snapshot isolation",
    { locksWrites: false },
    "snapshot-isolation",
  ),
  "rw dependencies are ignored": mutant("serializable", { watchesDependencies: false }, "serializable"),
  "SSI lets both writers commit": mutant("serializable", { firstCommitterWins: false }, "serializable"),
};
