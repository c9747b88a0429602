/** Published results about Paxos, and the computations that check them. */
import { type Run, simulate } from "@lightcone/simulation";
import { type Options, singleDecree, type State } from "../../src/paxos/single-decree.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { shareOf } from "../estimate.ts";
import { steady } from "../steady.ts";

const lamport: Source = {
  author: "Leslie Lamport",
  title: "Paxos made simple",
  venue: "ACM SIGACT News 32(4)",
  year: 2001,
};

const latencyMs = 10;
const model = steady(latencyMs);

/**
 * Two proposers that interrupt each other: each uses a higher ballot before the other one can complete its second
 * phase.
 */
export const duel: Partial<Options> = {
  values: { A: "x", B: "y" },
  headStartMs: 1.5 * latencyMs,
  pause: { afterMs: latencyMs / 2 },
};

const lastStates = (run: Run<State>): readonly State[] =>
  run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!);

/** The number of message delays until the only proposer knows that its value is chosen. */
function delaysToKnow(nodes: number): number {
  const run = simulate(singleDecree({ values: { A: "x" } }), { nodes, model });
  for (let event = 0; event < run.metrics.events; event++) {
    const { nodes: views, timeMs } = run.worldAt(event);
    if (views[0]!.state?.chosen === "x") return Math.floor(timeMs / latencyMs);
  }
  return NaN;
}

export const claims: readonly Claim[] = [
  claim({
    id: "paxos.delays",
    sentence: "A proposer without competition knows after four message delays that its value is chosen.",
    source: lamport,
    published: [
      { at: { nodes: 3 }, figures: { delays: 4 } },
      { at: { nodes: 5 }, figures: { delays: 4 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { nodes: 3 },
    compute: ({ nodes }) => ({ figures: { delays: { value: delaysToKnow(nodes) } }, checked: "one run" }),
  }),

  claim({
    id: "paxos.livelock",
    sentence: "Two proposers that interrupt each other at the right moments never choose a value.",
    source: lamport,
    published: [1, 10, 100, 1_000].map((ballots) => ({ at: { ballots }, figures: { chosen: 0 } })),
    tolerance: { grade: "G0" },
    defaults: { ballots: 100 },
    compute({ ballots }) {
      const timeMs = 1.5 * latencyMs * ballots;
      const until = { timeMs, events: 100 * ballots };
      const run = simulate(singleDecree(duel), { nodes: 3, model, until });
      const chosen = lastStates(run).filter((state) => state.chosen !== null).length;
      return { figures: { chosen: { value: chosen } }, checked: `one run of ${ballots} ballots` };
    },
  }),

  claim({
    id: "paxos.backoff",
    sentence: "If they wait for random times between their attempts, one of them succeeds.",
    source: lamport,
    published: [{ at: {}, figures: { "runs in which all learn a value": 1 } }],
    tolerance: { grade: "G0" },
    defaults: { shortestMs: 0, longestMs: 50, seeds: 1_000 },
    compute({ shortestMs, longestMs, seeds }) {
      const protocol = singleDecree({ ...duel, pause: { betweenMs: [shortestMs, longestMs] } });
      let ended = 0;
      for (let seed = 1; seed <= seeds; seed++) {
        const run = simulate(protocol, { nodes: 3, model, seed, until: { timeMs: 5_000 } });
        if (lastStates(run).every(({ chosen }) => chosen !== null)) ended++;
      }
      return {
        figures: { "runs in which all learn a value": shareOf(ended, seeds) },
        checked: `${seeds} seeds`,
      };
    },
  }),
];
