/** The chance that a chain split like Bitcoin's in March 2013 heals without an intervention. */
import { bitcoin } from "lightcone/protocols/bitcoin";
import { claim, type Claim } from "lightcone/protocols/claims";
import {
  constant,
  defineProtocol,
  links,
  simulate,
  synchronous,
  systemModel,
  type TimerContext,
} from "lightcone/simulation";

const model = systemModel({
  timing: synchronous({ deltaMs: 10 }),
  links: links({ latency: constant({ ms: 10 }) }),
});

/** New finds a block that Old rejects. Returns whether both follow the same chain after some hours. */
function heals(oldShare: number, hours: number, seed: number): boolean {
  // The invariants have their own tests, and checking them here would take most of the time.
  const v08 = defineProtocol({ ...bitcoin({ power: { Old: oldShare, New: 1 - oldShare } }), always: {} });
  const New = defineProtocol({
    ...v08,
    init: (context) => v08.onTimer.mine(v08.init(context)[0], context as TimerContext),
  });
  const Old = defineProtocol({
    ...v08,
    onMessage: {
      ...v08.onMessage,
      block: (state, message, context) =>
        message.block.hash === "New1" ? [state] : v08.onMessage.block(state, message, context),
    },
  });
  const until = { timeMs: hours * 3_600_000 };
  const run = simulate(v08, { nodes: ["Old", "New"], versions: { Old, New }, model, seed, until });
  const [first, second] = run.worldAt(run.metrics.events - 1).nodes;
  return second!.state!.tip in first!.state!.blocks;
}

export const claims: readonly Claim[] = [
  claim({
    id: "outages.split-heals",
    sentence:
      "If miners with 40% of the hash power reject a block, their branch has to gain two blocks. By the formula (q/p)^z of section 11, it does so in 44% of the runs.",
    source: {
      author: "Satoshi Nakamoto",
      title: "Bitcoin: a peer-to-peer electronic cash system",
      venue: "bitcoin.org",
      year: 2008,
    },
    published: [{ at: { oldShare: 0.4 }, figures: { heals: 0.4444 } }],
    // The formula allows unlimited time. The absolute part covers splits that heal after the run has ended.
    tolerance: { grade: "G1", standardErrors: 3, absolute: 0.02 },
    defaults: { oldShare: 0.4, hours: 6, seeds: 200 },
    compute({ oldShare, hours, seeds }) {
      const healed = Array.from({ length: seeds }, (_, i) => heals(oldShare, hours, i + 1));
      const value = healed.filter(Boolean).length / seeds;
      return {
        figures: { heals: { value, standardError: Math.sqrt((value * (1 - value)) / seeds) } },
        checked: `${seeds} runs of ${hours} hours`,
      };
    },
  }),
];
