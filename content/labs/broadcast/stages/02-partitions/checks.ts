import { line, partition, ring } from "lightcone/simulation";
import { type Answer, checksOf, scenario, times } from "../../checks/scenario.ts";

const advice = {
  droppedZero: "JavaScript treats 0 as false. Does an if, an || or a filter drop it?",
};

export const checks = (answer: Answer) =>
  checksOf(answer, {
    split: scenario({
      sentence: "both sides of a partition keep working, and catch up afterward",
      advice: {
        "not delivered":
          "A partition loses messages, and nobody announces its end. Does a timer send the numbers again?",
      },
      size: 2,
      broadcastsAt: times(2, 50),
      readsAt: times(2, 50, 200),
      faults: [partition({ groups: [["A"], ["B"]] }, { atMs: 0, forMs: 1_000 })],
      calmAtMs: 1_000,
    }),
    zero: scenario({
      sentence: "the number 0 gets across after a partition too",
      advice: { "not delivered": advice.droppedZero, forgotten: advice.droppedZero },
      size: 2,
      broadcastsAt: [10],
      hasZero: true,
      faults: [partition({ groups: [["A"], ["B"]] }, { atMs: 0, forMs: 1_000 })],
      calmAtMs: 1_000,
    }),
    "long-split": scenario({
      sentence: "a partition may last for a long time",
      advice: {
        "not delivered":
          "A partition can last for 20 seconds. Does every node keep trying for that long, with each of its neighbors?",
      },
      size: 3,
      model: { topology: line },
      broadcastsAt: times(3, 50),
      faults: [partition({ groups: [["A", "B"], ["C"]] }, { atMs: 0, forMs: 20_000 })],
      calmAtMs: 20_000,
    }),
    "dead-link": scenario({
      sentence: "numbers find a way around a link that never heals",
      advice: {
        "not delivered": "The link between A and B never heals. Do their numbers also travel through C?",
      },
      size: 3,
      broadcastsAt: times(3, 50),
      faults: [partition({ groups: [["A"], ["B"]] }, { atMs: 0 })],
    }),
    ...Object.fromEntries(
      [line, ring].map((topology) => [
        `lossy-${topology.kind}`,
        scenario({
          sentence: `a ${topology.kind} recovers from loss and changing partitions`,
          size: 4,
          model: { topology },
          broadcastsAt: times(16, 100),
          readsAt: times(16, 120, 50),
          harsh: ["loss", "duplicates", "stragglers", "partitions"],
          calmAtMs: 2_000,
          losesRequests: true,
          hasZero: true,
          seeds: 20,
        }),
      ]),
    ),
  });
