import { fails } from "lightcone/checkers/judge";
import type { Run } from "lightcone/simulation";
import { type Answer, checksOf, scenario, times, traffic } from "../../checks/scenario.ts";

const mostPerSecond = 3_000;

function budget(run: Run) {
  const { messages, event } = traffic(run, 5_000, 9_000);
  const perSecond = Math.ceil(JSON.stringify(messages).length / 4);
  if (perSecond <= mostPerSecond) return null;
  const says = `With only one new number per second, the nodes send ${perSecond} characters per second, but the budget is ${mostPerSecond}.`;
  const advice =
    "Stop sending a number once the neighbor has it. Does the sender find that out, even if an acknowledgment gets lost?";
  return fails(says, { reason: "too much data", advice, event });
}

const burst = {
  size: 3,
  firstValue: 1e12,
  hasZero: true,
  broadcastsAt: [...times(300, 3), ...times(4, 1_000, 5_000)],
  budget,
};

export const checks = (answer: Answer) =>
  checksOf(answer, {
    "only-news": scenario({ sentence: "old numbers cause no traffic", ...burst }),
    "after-loss": scenario({
      sentence: "the traffic also dies down after messages were lost",
      ...burst,
      harsh: ["loss"],
      calmAtMs: 1_500,
      losesRequests: true,
      seeds: 5,
    }),
  });
