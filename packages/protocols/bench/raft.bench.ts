/**
 * Explores Raft with five servers, a log and one crash. First it compares the reductions with the full search, within
 * bounds that the full search can finish. With the argument `wide` it also explores two scopes of about a minute each.
 */
import { explore } from "@lightcone/checkers";
import { committing, oneCrash, type Scope } from "../evidence/raft/one-crash.ts";
import { symmetry } from "../evidence/raft/symmetry.ts";

const limits = { states: 20_000_000, memoryMb: 2_000 };
const both = { symmetry, partialOrder: true };

function timed(scope: Scope, reduction: object) {
  const start = performance.now();
  const exploration = explore(committing(scope), { ...oneCrash(scope), ...reduction, limits });
  return { ...exploration, seconds: (performance.now() - start) / 1_000 };
}

const oneElection = { nodes: 5, terms: 1, elections: 1, restarts: false };
const full = timed(oneElection, {});
console.log(
  `One election\n  ${full.verdict.kind}, ${full.checked}\n  full search: ${full.seconds.toFixed(1)} s`,
);
for (const [name, reduction] of Object.entries({
  "partial order": { partialOrder: true },
  symmetry: { symmetry },
  both,
})) {
  const { verdict, distinct, seconds } = timed(oneElection, reduction);
  const gain = `${(full.distinct / distinct).toFixed(0)} times fewer states, ${(full.seconds / seconds).toFixed(1)} times as fast`;
  console.log(`  ${name}: ${verdict.kind}, ${distinct} states, ${seconds.toFixed(1)} s: ${gain}`);
}

const failover = { nodes: 5, terms: 2, elections: 2, restarts: false, isFailover: true };
const scopes: Record<string, Scope> = {
  "The leader crashes, and another server runs for election": failover,
  ...(process.argv.includes("wide") && {
    "The leader crashes, and two elections follow in the next term": { ...failover, elections: 3 },
    "Any servers compete for one term, and one of them crashes and restarts": {
      nodes: 5,
      terms: 1,
      elections: 5,
      restarts: true,
    },
  }),
};
for (const [name, scope] of Object.entries(scopes)) {
  const { verdict, checked, bytes, seconds } = timed(scope, both);
  console.log(
    `\n${name}\n  ${verdict.kind}, ${checked}\n  ${seconds.toFixed(1)} s, ${(bytes / 1e6).toFixed(0)} MB`,
  );
}
console.log(`\nThe process used at most ${(process.resourceUsage().maxRSS / 1_000).toFixed(0)} MB.`);
