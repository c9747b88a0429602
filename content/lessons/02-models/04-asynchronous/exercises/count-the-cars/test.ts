import { explore } from "lightcone/checkers";
import { fails, judge, overInputs, type Picker, privateSeed } from "lightcone/checkers/judge";
import {
  adjacency,
  asynchronous,
  delay,
  executionOf,
  type Fault,
  Mistake,
  type Run,
  scripted,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _hourMs = 3_600_000;

/** The event in which the client gets its answer, if it does. */
function _answerIn(run: Run) {
  const event = executionOf(run).events.findIndex(
    ({ kind, node }) => kind === "message" && run.names[node] === "client",
  );
  return event < 0 ? undefined : event;
}

/** Each cable, such as "AB", links two sensors. */
function _build(cables: string[], seed: number) {
  const nodes = [...new Set(["A", ...cables.join("")])].sort();
  const neighborsOf = (node: string) =>
    nodes.filter((other) => cables.includes(node + other) || cables.includes(other + node));
  // Some levels are empty, and some have equal counts.
  const cars = nodes.map((_, level) => ((seed + level) % 4) * (seed + 2));
  const total = cars.reduce((sum, count) => sum + count);
  const asked = nodes[seed % nodes.length]!;
  const options = {
    nodes,
    versions: Object.fromEntries(nodes.map((node, level) => [node, sensor(cars[level]!)])),
    model: systemModel({
      timing: asynchronous(),
      topology: adjacency(Object.fromEntries(nodes.map((node) => [node, neighborsOf(node)]))),
    }),
    workload: scripted([{ client: "client", at: asked, atMs: 1, operation: { f: "total" } }], {
      patienceMs: 24 * _hourMs,
    }),
  };
  return { nodes, cars, total, asked, options };
}

/** Asks for the total in one garage. */
function _count(cables: string[], seed: number, faults: Fault[], maxEvents = 3_000) {
  const { nodes, cars, total, asked, options } = _build(cables, seed);
  const run = simulate(sensor(cars[0]!), {
    ...options,
    seed: privateSeed(seed),
    faults,
    until: { timeMs: 23 * _hourMs, events: maxEvents },
  });

  const answer = run.history.find(({ kind }) => kind === "ok");
  const levels = nodes.map((node, level) => `${node} has ${cars[level]}`).join(", ");
  const question = `The client asks ${asked}, ${cables.length > 0 ? `one of ${nodes.length} sensors` : "the only sensor"}`;
  if (run.metrics.events >= maxEvents)
    return fails(
      `${question}, and the garage doesn't come to rest: it's still busy after ${maxEvents} events.`,
      {
        reason: "endless",
        shows: run,
      },
    );
  if (!answer)
    return fails(`${question}, but never gets an answer.`, {
      reason: "no answer",
      advice:
        "The sensor that was asked has to call reply(id, total). What must it learn first, and from whom?",
      shows: run,
    });
  return (
    answer.result === total ||
    fails(
      `${question}, and is told ${JSON.stringify(answer.result)}, but there are ${total} cars: ${levels}.`,
      {
        reason: Number(answer.result) < total ? "too few" : "wrong total",
        event: _answerIn(run),
        shows: run,
      },
    )
  );
}

function _countAll(garages: string[][], faultsOf = (_cables: string[], _seed: number): Fault[] => []) {
  for (const cables of garages)
    for (let seed = 1; seed <= 12; seed++) {
      const outcome = _count(cables, seed, faultsOf(cables, seed));
      if (outcome !== true) return outcome;
    }
  return true;
}

const _trees = [
  ["AB"],
  ["AB", "BC"],
  ["AB", "BC", "BD", "DE", "EF"],
  ["AB", "BC", "CD", "DE", "EF"],
  ["AB", "AC", "AD", "AE", "AF"],
];
const _cycles = [
  ["AB", "BC", "CA"],
  ["AB", "BC", "CD", "DA", "BD", "DE", "EF", "FC"],
  ["AB", "BC", "CD", "DE", "EF", "FA"],
  ["AB", "AC", "AD", "BC", "BD", "CD"],
];

const _oneLate = () => [delay("B", "A", { nth: 1, forMs: _hourMs })];

/** On two cables, the first or the second message in each direction is late. */
const _severalLate = (cables: string[], seed: number) =>
  [seed, 2 * seed + 1].flatMap((place) => {
    const [one, other] = cables[place % cables.length]!;
    const nth = seed <= 8 ? 1 : 2;
    return [delay(one!, other!, { nth, forMs: _hourMs }), delay(other!, one!, { nth, forMs: _hourMs / 2 })];
  });

/** A tree, with up to three more cables. They can multiply the messages of an answer that floods the garage. */
function _pickGarage(pick: Picker) {
  const names = [..."ABCDEF"];
  const pickCable = (last: number) => pick.oneOf(names.slice(0, last + 1)) + names[last + 1]!;
  const tree = Array.from({ length: pick.oneOf([2, 3, 4, 5, 5]) }, (_, last) => pickCable(last));
  const others = pick.list(0, 3, () => pickCable(pick.oneOf([...tree.keys()])));
  const cables = [...new Set([...tree, ...others])];
  return {
    args: [cables, pick.integer(1, 1_000), [], 30_000] as [string[], number, Fault[], number],
    story: `The links are ${cables.map((cable) => [...cable].join("–")).join(", ")}.`,
    check: (outcome: ReturnType<typeof _count>) => outcome,
  };
}

/**
 * Looks for an order of events with a wrong total. The runs above have shown that the client gets an answer. They
 * also have to do for an answer with too many states, or with variables outside its state, which `explore` refuses.
 */
function _searchOrders(cables: string[]) {
  const { cars, total, options } = _build(cables, 4);
  try {
    const exploration = explore(sensor(cars[0]!), {
      ...options,
      history: {
        [`the client is told the total, which is ${total}`]: (history) =>
          history.every(({ kind, result }) => kind !== "ok" || result === total),
      },
      bounds: { timeouts: 3, clockReadingsMs: [0] },
      limits: { states: 3_000 },
    });
    return exploration.verdict.kind !== "illegal" || exploration;
  } catch (error) {
    if (error instanceof Mistake) return true;
    throw error;
  }
}

judge(
  {
    "the total is right in garages without a cycle": () => _countAll(_trees),
    "the total is right in garages with cycles": () => _countAll(_cycles),
    "the total is right if one message takes an hour": () => _countAll([..._trees, ..._cycles], _oneLate),
    "a sensor without neighbors answers by itself": () => _countAll([[]]),
    "the total is right if several messages are very late": () =>
      _countAll([..._trees, ..._cycles], _severalLate),
    "the total is right in other garages": () => overInputs(_count, _pickGarage, { count: 60 }),
    "a search through the orders of events in two small garages finds no wrong total": () =>
      [
        ["AB", "BC", "CA"],
        ["AB", "BC", "CA", "CD"],
      ]
        .map(_searchOrders)
        .find((outcome) => outcome !== true) ?? true,
  },
  { stopAtFailure: true },
);
