import { covered, deep } from "@lightcone/config/covered";
import { simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { withHandlers } from "../../src/shared/changed-handlers.ts";
import { completedOverTime, type Job, mapReduce } from "../../src/map-reduce/index.ts";
import { withCrashes, wordCount } from "./runs.ts";

const correct = "the output equals that of a sequential run";
const finishes = "the job finishes";

function problemsOf(protocol: ReturnType<typeof mapReduce>) {
  const seeds = deep(15, 1_000);
  const runs = Array.from({ length: seeds }, (_, i) => withCrashes(protocol, i + 1));
  covered({ seeds });
  return [
    ...new Set(runs.flatMap((run) => [...run.violations.map(({ property }) => property), ...run.unreached])),
  ];
}

it.each([false, true])("the last worker finishes the job correctly (backups: %s)", (backups) => {
  expect(problemsOf(mapReduce(wordCount, { backups }))).toEqual([]);
});

it("counts words", () => {
  const run = withCrashes(mapReduce(wordCount), 1);
  const { files } = run.worldAt(run.metrics.events - 1).nodes.at(-1)!.state!;
  expect(Object.fromEntries(Object.values(files).flat())).toEqual({ a: 3, b: 2, c: 3, d: 1, e: 1, f: 1 });
});

it("a straggler delays both phases, unless its tasks get backups", () => {
  const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });
  const [without, withBackups] = [false, true].map((backups) => {
    const protocol = mapReduce(wordCount, { backups, taskMs: (worker) => (worker === "A" ? 1_000 : 30) });
    const run = simulate(protocol, { nodes: ["Master", "A", "B", "C", "Files"], model });
    const [timeMs, tasks] = completedOverTime(run).at(-1)!;
    expect(tasks).toBe(8);
    return timeMs;
  });
  expect(without).toBeGreaterThan(2_000);
  expect(withBackups).toBeLessThan(300);
});

it("false suspicions do not damage the output", () => {
  expect(problemsOf(mapReduce(wordCount, { pingMs: 36 }))).not.toContain(correct);
});

it.each([
  ["output is appended", mapReduce(wordCount, { backups: true, commit: "append" }), correct],
  ["the master sends no pings", mapReduce(wordCount, { pingMs: null }), finishes],
  [
    "reducers ignore repeated map tasks",
    withHandlers(mapReduce(wordCount), { onMessage: { Moved: (state) => [state] } }),
    finishes,
  ],
])("a property fails if %s", (_, mutant, killedBy) => {
  expect(problemsOf(mutant)).toEqual([killedBy]);
});

it("round-robin partitioning loses rows unless they are sorted first, as in SPARK-23207", () => {
  const map: Job["map"] = (text, worker) =>
    worker === "A" ? wordCount.map(text, worker) : wordCount.map(text, worker).toReversed();
  const job: Job = { ...wordCount, splits: ["a b c d"], map, partition: (_, nth) => nth };
  expect(problemsOf(mapReduce(job))).toEqual([correct]);
  expect(problemsOf(mapReduce({ ...job, map: (text, worker) => map(text, worker).toSorted() }))).toEqual([]);
});
