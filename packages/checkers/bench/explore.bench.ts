/**
 * Compares exploration with the simplest search that one could write (objects in a queue, JSON as the key), in
 * generated states per second. The simple search stops early, because its rate does not improve later.
 */
import { race } from "@lightcone/config/bench";
import { asynchronous, systemModel } from "@lightcone/simulation";
import { raftElection, termsUpTo } from "../src/explore/fixtures/raft-election.ts";
import { packedTwoPhaseCommit, twoPhaseCommit } from "../src/explore/fixtures/two-phase-commit.ts";
import { type Exploration, explore, type TransitionSystem } from "../src/index.ts";
import { naiveRaft } from "./naive-raft.ts";

/** Breadth-first search with JSON as the key. Returns the number of generated states. */
function naive<State>({ initial, next }: TransitionSystem<State>, limit: number): number {
  const seen = new Set(initial.map((state) => JSON.stringify(state)));
  const queue = [...initial];
  let generated = queue.length;
  for (let i = 0; i < queue.length && seen.size < limit; i++)
    for (const { state } of next(queue[i]!)) {
      generated++;
      const key = JSON.stringify(state);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push(state);
    }
  return generated;
}

const lines: string[] = [];
/** Records the result of an exploration and returns the number of generated states. */
function report(name: string, { distinct, generated, bytes, effort }: Exploration<unknown>): number {
  const calls = effort ? `, ${effort.handlerRuns} calls of handlers` : "";
  const line = `${name}: ${distinct} states, ${generated} generated, ${(bytes / distinct).toFixed(0)} bytes a state${calls}`;
  if (!lines.includes(line)) lines.push(line);
  return generated;
}

const model = systemModel({ timing: asynchronous() });
const raft = (terms: number, states: number) =>
  explore(raftElection, { nodes: 3, model, bounds: termsUpTo(terms), limits: { states, memoryMb: 2_000 } });

console.log("The Raft election sketch, 3 nodes, up to term 2");
race(
  {
    baseline: () => naive(naiveRaft(2), 10_000),
    explore: () => report("Raft up to term 2", raft(2, 5_000_000)),
  },
  { rounds: 3 },
);

console.log("\nTwo-phase commit with 6 resource managers");
const [objects, packed] = [twoPhaseCommit(6), packedTwoPhaseCommit(6)];
race(
  {
    baseline: () => naive(objects, 20_000),
    "plain objects": () => report("two-phase commit, plain objects", explore(objects)),
    "packed states": () => report("two-phase commit, packed states", explore(packed)),
  },
  { rounds: 3 },
);

console.log("\nTen million states");
report("Raft up to term 3", raft(3, 10_000_000));
console.log(
  [...lines, `at most ${Math.round(process.resourceUsage().maxRSS / 1e3)} MB were resident`].join("\n"),
);
