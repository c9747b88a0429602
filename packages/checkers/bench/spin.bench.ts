/**
 * Compares exploration with SPIN on two-phase commit, in generated states per second. All contestants search the same
 * states and check the same invariant. The arguments are the numbers of resource managers, by default 7 and 8.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { race } from "@lightcone/config/bench";
import { packedTwoPhaseCommit, twoPhaseCommit } from "../src/explore/fixtures/two-phase-commit.ts";
import { explore } from "../src/index.ts";
import { buildVerifier, type Counts, missingPrograms, type Verifier } from "./spin-verifier.ts";

const mostManagers = 10;
const limits = { states: 100_000_000, memoryMb: 4_000 };
const whole = (value: number) => value.toLocaleString("en");

function compare(managers: number, spin: Verifier): void {
  const counts = new Map<string, Counts>();
  const contestant = (name: string, search: () => Counts) => () => {
    const found = search();
    counts.set(name, found);
    return found.generated;
  };
  const [packed, objects] = [packedTwoPhaseCommit(managers), twoPhaseCommit(managers)];
  console.log(`\nTwo-phase commit with ${managers} resource managers. The baseline is SPIN: ${spin.setup}`);
  race(
    {
      baseline: contestant("SPIN", spin.search),
      "packed states": contestant("packed states", () => explore(packed, { limits })),
      "plain objects": contestant("plain objects", () => explore(objects, { limits })),
    },
    { rounds: managers < 8 ? 9 : 5 },
  );
  printCounts(counts);
  console.log(
    `SPIN's time includes starting its process (${startMs(spin).toFixed(0)} ms), but not compiling.`,
  );
}

function printCounts(counts: ReadonlyMap<string, Counts>): void {
  const inWords = ({ distinct, generated }: Counts) =>
    `${whole(distinct)} states, ${whole(generated)} generated`;
  for (const [name, found] of counts) console.log(`${name}: ${inWords(found)}`);
  console.log(
    new Set([...counts.values()].map(inWords)).size === 1
      ? 'The counts agree. SPIN calls generated states "transitions (= stored+matched)".'
      : "THE COUNTS DIFFER, so the ratios mean nothing: compare two-phase-commit.pml with two-phase-commit.ts.",
  );
}

function startMs(spin: Verifier): number {
  const before = performance.now();
  spin.start();
  return performance.now() - before;
}

const given = process.argv.slice(2);
const sizes = given.length > 0 ? given.map(Number) : [7, 8];
const missing = missingPrograms();
if (!sizes.every((managers) => Number.isInteger(managers) && managers >= 1 && managers <= mostManagers)) {
  console.error(
    `The arguments are "${given.join(" ")}": give numbers of managers from 1 to ${mostManagers}.`,
  );
  process.exitCode = 2;
} else if (missing.length > 0) {
  console.log(
    `The comparison with SPIN is skipped, because it needs ${missing.join(" and ")}. On Debian or Ubuntu, run: apt install ${missing.join(" ")}`,
  );
} else {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-spin-"));
  try {
    for (const managers of sizes) compare(managers, buildVerifier(managers, folder));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
