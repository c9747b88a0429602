import { fails, judge, overInputs, type Picker, privateSeed } from "lightcone/checkers/judge";
import {
  adjacency,
  asynchronous,
  delay,
  executionOf,
  type Fault,
  type Run,
  scripted,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _maxEvents = 500;
const _dayMs = 86_400_000;

/** The event in which the client gets its answer, if it does. */
function _answerIn(run: Run) {
  const event = executionOf(run).events.findIndex(
    ({ kind, node }) => kind === "message" && run.names[node] === "client",
  );
  return event < 0 ? undefined : event;
}

/** Asks for the total in one garage. Each cable, such as "AB", links two sensors. */
function _count(cables: string[], seed: number, faults: Fault[] = []) {
  const nodes = [...new Set(cables.join(""))];
  const neighborsOf = (node: string) =>
    nodes.filter((other) => cables.includes(node + other) || cables.includes(other + node));
  const cars = nodes.map((_, level) => ((seed + level) % 4) * (seed + 2));
  const total = cars.reduce((sum, count) => sum + count);
  const request = { client: "client", at: nodes[seed % nodes.length]!, atMs: 1, operation: { f: "total" } };
  const run = simulate(treeSensor(cars[0]!), {
    nodes,
    seed: privateSeed(seed),
    faults,
    versions: Object.fromEntries(nodes.map((node, level) => [node, treeSensor(cars[level]!)])),
    model: systemModel({
      timing: asynchronous(),
      topology: adjacency(Object.fromEntries(nodes.map((node) => [node, neighborsOf(node)]))),
    }),
    workload: scripted([request], { patienceMs: 2 * _dayMs }),
    until: { timeMs: _dayMs, events: _maxEvents },
  }).drawn({
    view: ({ sum, missing }, { self }) => ({ role: `${cars[nodes.indexOf(self)]} cars`, sum, missing }),
  });

  const failure = (reason: string, text: string) =>
    fails(`The client asks ${request.at}, one of ${nodes.length} sensors, ${text}.`, {
      reason,
      shows: run,
      event: reason === "endless" ? undefined : _answerIn(run),
    });
  const answer = run.history.find(({ kind }) => kind === "ok");
  if (run.metrics.events >= _maxEvents)
    return failure(
      "endless",
      `and the sensors don't come to rest: they're still busy after ${_maxEvents} events`,
    );
  if (!answer) return failure("no answer", "but never gets an answer");
  return (
    answer.result === total ||
    failure("wrong total", `and is told ${JSON.stringify(answer.result)}, but the garage has ${total} cars`)
  );
}

function _askEverywhere(cables: string[]) {
  for (let seed = 1; seed <= 12; seed++) {
    const outcome = _count(cables, seed);
    if (outcome !== true) return outcome;
  }
  return true;
}

/** Each further sensor is linked to an earlier one. One message may be very late. */
function _pickTree(pick: Picker) {
  const names = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  const isBushy = pick.oneOf([true, false]);
  const cables = pick.list(1, names.length - 1, (last) => {
    const steps = pick.integer(0, last);
    return names[isBushy ? steps : last - steps]! + names[last + 1]!;
  });
  const [from, to] = pick.shuffled([...pick.oneOf(cables)]);
  const faults = pick.list(0, 1, (): Fault =>
    delay(from!, to!, { nth: 1, forMs: pick.integer(1, 3_600_000) }),
  );
  return {
    args: [cables, pick.integer(1, 1_000), faults] as [string[], number, Fault[]],
    story: `The links are ${cables.map((cable) => [...cable].join("–")).join(", ")}.`,
    check: (outcome: ReturnType<typeof _count>) => outcome,
  };
}

judge(
  {
    "the total is right with two sensors": () => _askEverywhere(["AB"]),
    "the total is right with sensors in a row": () => _askEverywhere(["AB", "BC", "CD"]),
    "the total is right in a tree with branches": () => _askEverywhere(["AB", "BC", "BD", "BE", "EF"]),
    "the total is right in other trees, with up to 52 sensors": () =>
      overInputs(_count, _pickTree, { count: 60 }),
  },
  { stopAtFailure: true },
);
