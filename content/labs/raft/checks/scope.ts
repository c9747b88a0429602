/**
 * A stage judges only what has been taught, so a mistake in later work fails the later stage and costs no earlier one.
 * Stages 2 and 3 see no logs. Runs of stages 4 to 7 end at a snapshot, and stage 8 repeats the long ones in full.
 * If that leaves a check untested, it runs again without the cut, and then a mistake in snapshots can fail it.
 */
import { type Check, type Outcome, serviceModel } from "lightcone/checkers/judge";
import { type RaftFacts, readRaftFacts } from "lightcone/checkers/raft";
import { closedLoop, simulate, type SimulateOptions } from "lightcone/simulation";
import { type Answer, write } from "./cluster.ts";
import { type Moment, Scout } from "./scout.ts";

export const withoutLogs = ({ raft, facts }: Answer): Answer => ({
  raft,
  facts(state) {
    const { role, term, votedFor } = readRaftFacts(facts(state));
    return { role, term, votedFor };
  },
});

export const withSnapshots = (answer: Answer): Answer => ({ ...answer, judgesSnapshots: true });

/** Most scripts commit fewer than ten entries, so even a snapshot after every entry cannot cut them short. */
export const endsRun = ({ snapshotIndex = 0 }: RaftFacts): boolean => snapshotIndex >= 10;

/** The time of the first snapshot that ends a run with these options, if there is one. */
export function firstSnapshotMs(answer: Answer, options: SimulateOptions): number | null {
  let foundMs: number | null = null;
  let before: Moment["nodes"] = [];
  const scout = new Scout(answer, ({ atMs, nodes }) => {
    if (nodes.some((node, place) => node !== before[place] && endsRun(answer.facts(node.state))))
      foundMs = atMs;
    before = nodes;
    return foundMs !== null;
  });
  scout.run(options);
  return foundMs;
}

export function takesSnapshots({ raft, facts }: Answer): boolean {
  const workload = closedLoop({
    clients: 1,
    operations: 60,
    mix: [{ operation: write("x", 1) }],
    retries: 5,
  });
  const run = simulate(
    { ...raft, sometimes: { snapshot: ([node]) => endsRun(facts(node!.state)) } },
    { nodes: 1, model: serviceModel(1), workload, trace: false, onException: "stop" },
  );
  return run.unreached.length === 0;
}

const isUntested = (outcome: Outcome): boolean =>
  typeof outcome === "object" && "reason" in outcome && outcome.reason === "untested";

/**
 * An answer must not fail because its runs were cut short, or missed their situation by chance. If a check stays untested,
 * it is repeated with more runs, which go on after snapshots.
 */
export function withSecondChance(
  answer: Answer,
  seeds: number,
  checkOf: (answer: Answer, seeds: number) => Check,
): Check {
  const first = checkOf(answer, seeds);
  function outcomeOf(run: (check: Check) => Outcome): Outcome {
    const outcome = run(first);
    return isUntested(outcome) ? run(checkOf(withSnapshots(answer), 3 * seeds)) : outcome;
  }
  return {
    sentence: first.sentence,
    check: () => outcomeOf(({ check }) => check()),
    withSeeds: (choice, id) => outcomeOf(({ withSeeds }) => withSeeds!(choice, id)),
  };
}
