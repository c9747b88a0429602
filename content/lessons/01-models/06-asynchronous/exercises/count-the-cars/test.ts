import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import { adjacency, asynchronous, delay, scripted, simulate, systemModel } from "lightcone/simulation";

const _maxEvents = 3000;
const _hourMs = 3_600_000;

/** Asks for the total in one garage. Each cable, such as "AB", links two sensors. */
function _count(cables: string[], seed: number, slowMs: number) {
  const nodes = [...new Set(["A", ...cables.join("")])].sort();
  const neighborsOf = (node: string) =>
    nodes.filter((other) => cables.includes(node + other) || cables.includes(other + node));
  // Some levels are empty, and some have equal counts.
  const cars = nodes.map((_, level) => ((seed + level) % 4) * (seed + 2));
  const total = cars.reduce((sum, count) => sum + count);
  const run = simulate(sensor(cars[0]!), {
    nodes,
    seed: privateSeed(seed),
    versions: Object.fromEntries(nodes.map((node, level) => [node, sensor(cars[level]!)])),
    model: systemModel({
      timing: asynchronous(),
      topology: adjacency(Object.fromEntries(nodes.map((node) => [node, neighborsOf(node)]))),
    }),
    faults: slowMs > 0 ? [delay("B", "A", { nth: 1, forMs: slowMs })] : [],
    workload: scripted(
      [{ client: "client", at: nodes[seed % nodes.length]!, atMs: 1, operation: { f: "total" } }],
      { patienceMs: 24 * _hourMs },
    ),
    until: { timeMs: 23 * _hourMs, events: _maxEvents },
  });

  const answer = run.history.find(({ kind }) => kind === "ok");
  const levels = nodes.map((node, level) => `${node} has ${cars[level]}`).join(", ");
  if (run.metrics.events >= _maxEvents)
    return fails(`The sensors are still busy after ${_maxEvents} events.`, { reason: "endless", shows: run });
  if (!answer) return fails("The client gets no answer.", { reason: "no answer", shows: run });
  return (
    answer.result === total ||
    fails(`The answer is ${JSON.stringify(answer.result)}, but there are ${total} cars: ${levels}.`, {
      reason: Number(answer.result) < total ? "too few" : "wrong total",
      shows: run,
    })
  );
}

function _countAll(garages: string[][], slowMs = 0) {
  for (const cables of garages)
    for (let seed = 1; seed <= 12; seed++) {
      const outcome = _count(cables, seed, slowMs);
      if (outcome !== true) return outcome;
    }
  return true;
}

const _trees = [["AB"], ["AB", "BC"], ["AB", "BC", "BD", "DE", "EF"]];
const _cycles = [
  ["AB", "BC", "CA"],
  ["AB", "BC", "CD", "DA", "BD", "DE", "EF", "FC"],
];

judge(
  {
    "the total is right in garages without a cycle": () => _countAll(_trees),
    "the total is right in garages with cycles": () => _countAll(_cycles),
    "the total is right if one message takes an hour": () => _countAll([..._trees, ..._cycles], _hourMs),
    "a sensor without neighbors answers by itself": () => _countAll([[]]),
  },
  { stopAtFailure: true },
);
