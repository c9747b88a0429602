import { grid, line, ring } from "lightcone/simulation";
import { type Answer, checksOf, scenario, times } from "../../checks/scenario.ts";

const advice = {
  passOn:
    "A number may need several hops. Does each node pass on every new one? If you use acknowledgments, each counts only for the numbers that it names.",
  droppedZero: "JavaScript treats 0 as false. Does an if, an || or a filter drop it?",
};

const few = { broadcastsAt: times(6, 20), readsAt: times(6, 20, 40) };

export const checks = (answer: Answer) =>
  checksOf(answer, {
    alone: scenario({ sentence: "a single node lists what it has confirmed", size: 1, ...few }),
    line: scenario({
      sentence: "a number travels along a line of nodes",
      advice: { "not delivered": advice.passOn },
      size: 4,
      model: { topology: line },
      broadcastsAt: [10],
      seeds: 4,
    }),
    ring: scenario({
      sentence: "numbers do not circle in a ring",
      advice: { "not delivered": advice.passOn },
      size: 5,
      model: { topology: ring },
      ...few,
      seeds: 3,
    }),
    zero: scenario({
      sentence: "0 is a number like any other",
      advice: { "not delivered": advice.droppedZero, forgotten: advice.droppedZero },
      size: 2,
      broadcastsAt: times(2, 400),
      hasZero: true,
      seeds: 2,
    }),
    grid: scenario({
      sentence: "late and repeated messages do no harm",
      advice: {
        "not delivered":
          "Messages can be late or arrive twice. Can an old one make a node believe that a neighbor has a newer number?",
      },
      size: 6,
      model: { topology: grid(2, 3) },
      ...few,
      harsh: ["duplicates", "stragglers"],
      calmAtMs: 800,
      losesRequests: true,
      hasZero: true,
      seeds: 10,
    }),
  });
