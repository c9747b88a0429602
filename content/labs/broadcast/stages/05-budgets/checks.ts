import { fails } from "lightcone/checkers/judge";
import { constant, crash, links, type Run } from "lightcone/simulation";
import { type Answer, checksOf, scenario, times, traffic } from "../../checks/scenario.ts";

const broadcasts = 300;
const mostPerBroadcast = 8;
const wide = { size: 16, model: { links: links({ latency: constant({ ms: 50 }) }) } };

function budget(run: Run) {
  const { messages, event } = traffic(run, 0, 3_500);
  const { length } = messages;
  if (length <= mostPerBroadcast * broadcasts) return null;
  const says = `The nodes send ${length} messages for ${broadcasts} broadcasts, but the budget is ${mostPerBroadcast * broadcasts}.`;
  const advice = "Let more numbers share a message. How many links do the nodes use, and how often?";
  return fails(says, { reason: "too many messages", advice, event });
}

export const checks = (answer: Answer) =>
  checksOf(answer, {
    busy: scenario({
      sentence: "16 nodes need at most 500 ms and 8 messages per broadcast",
      advice: {
        "not delivered":
          "Each hop takes 50 ms, plus the wait for the next batch. What does that add up to on the longest path?",
      },
      ...wide,
      broadcastsAt: times(broadcasts, 10),
      readsAt: times(160, 20, 600),
      hasZero: true,
      withinMs: 500,
      budget,
      seeds: 2,
    }),
    ...Object.fromEntries(
      ["A", "B", "P"].map((gone) => [
        `without-${gone.toLowerCase()}`,
        scenario({
          sentence: `numbers still arrive within 3 seconds if ${gone} is gone`,
          advice: {
            "not delivered": `${gone} has crashed for good. Do the numbers have a path that avoids it?`,
          },
          ...wide,
          gone,
          broadcastsAt: times(4, 50, 100),
          faults: [crash(gone, { atMs: 50 })],
        }),
      ]),
    ),
  });
