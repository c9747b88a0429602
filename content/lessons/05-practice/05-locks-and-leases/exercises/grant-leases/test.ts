import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  constant,
  crash,
  crashStop,
  delay,
  drop,
  type Fault,
  links,
  offsetClocks,
  scripted,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

type _Case = {
  asks: [worker: string, atMs: number][];
  faults?: Fault[];
  crashed?: string;
  withinMs?: number;
};

const _model = systemModel({
  timing: synchronous({ deltaMs: 10_000 }),
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  failures: crashStop({ f: 1 }),
  clocks: offsetClocks({ withinMs: 5000 }),
});

/** Judges one run by what the clients see. A request and its reply each travel for 10 ms. */
function _play({ asks, faults = [], crashed, withinMs = 3000 }: _Case, seed: number) {
  const lines = asks.map(([at, atMs]) => ({
    client: `${at}'s client`,
    at,
    atMs,
    operation: { f: "acquire" },
  }));
  const run = simulate(leaseService, {
    nodes: ["lock", "A", "B", "C"],
    model: _model,
    seed: privateSeed(seed),
    faults,
    workload: scripted(lines, { patienceMs: 10_000 }),
    until: { timeMs: Math.max(...lines.map(({ atMs }) => atMs)) + withinMs + 21 },
  });
  const failure = (reason: string, says: string) => fails(says, { reason, shows: run });

  const grants = run.history.filter(({ kind }) => kind === "ok");
  for (const [i, { client, at, result }] of grants.entries()) {
    if (typeof result !== "number")
      return failure("no token", `${client} gets a token that is not a number.`);
    const last = grants[i - 1];
    if (!last) continue;
    const gapMs = (at - last.at) / 1000;
    if (gapMs < 100)
      return failure("exclusion", `${client} gets the lock only ${gapMs} ms after ${last.client}.`);
    if (result <= Number(last.result))
      return failure("tokens", `${client} gets token ${result} after token ${Number(last.result)}.`);
  }
  const waiting = run.history.find(
    ({ kind, client, id, at }) =>
      kind === "invoke" &&
      client !== `${crashed}'s client` &&
      !grants.some((grant) => grant.id === id && (grant.at - at) / 1000 <= withinMs + 20),
  );
  return !waiting || failure("waits", `${waiting.client} does not get the lock within ${withinMs} ms.`);
}

function _playAll(cases: _Case[]) {
  for (const [i, one] of cases.entries()) {
    const outcome = _play(one, i + 1);
    if (outcome !== true) return outcome;
  }
  return true;
}

const _all: _Case["asks"] = [
  ["A", 1],
  ["B", 5],
  ["C", 9],
];
const _links = ["A", "B"].flatMap(
  (worker) =>
    [
      [worker, "lock"],
      ["lock", worker],
    ] as const,
);
const _onEachMessage = (fault: (from: string, to: string, nth: number) => Fault[]) =>
  _links.flatMap(([from, to]) => [1, 2, 3].map((nth) => ({ asks: _all, faults: fault(from, to, nth) })));
const _lateToA = (forMs: number) => delay("lock", "A", { nth: 1, forMs });

judge(
  {
    "a free lock is granted quickly, with growing tokens": () =>
      _playAll([
        {
          asks: [
            ["A", 1],
            ["B", 1234],
            ["A", 2500],
            ["C", 3789],
          ],
          withinMs: 50,
        },
      ]),

    "workers that want the lock at the same time take turns": () =>
      _playAll([
        { asks: _all },
        ...[1, 50, 100].map((atMs): _Case => ({
          asks: [
            ["B", 1],
            ["A", atMs],
          ],
        })),
      ]),

    "the others get the lock if a worker crashes": () =>
      _playAll(
        ["A", "B"].flatMap((crashed) =>
          [20, 40, 120, 200].map((atMs) => ({ asks: _all, crashed, faults: [crash(crashed, { atMs })] })),
        ),
      ),

    "lost messages only cost time": () =>
      _playAll([
        ..._onEachMessage((from, to, nth) => [drop(from, to, { nth })]),
        ..._onEachMessage((from, to, nth) => [drop(from, to, { nth }), drop(from, to, { nth: nth + 1 })]),
      ]),

    "late messages only cost time": () =>
      _playAll([
        // B asks just too early to follow a holder that has started late.
        ...[15, 19, 29, 39, 49, 69, 89, 139, 189, 289, 489, 789].flatMap((forMs) =>
          [5, forMs, forMs + 90].map((atMs): _Case => ({
            asks: [
              ["A", 1],
              ["B", atMs],
            ],
            faults: [_lateToA(forMs)],
          })),
        ),
        ...[60, 150, 250, 400, 700].flatMap((forMs) =>
          _onEachMessage((from, to, nth) => [delay(from, to, { nth, forMs })]),
        ),
        // A message from A's first turn arrives during its second one.
        {
          asks: [
            ["A", 1],
            ["B", 3990],
            ["A", 4000],
          ],
          faults: [_lateToA(4000)],
        },
      ]),
  },
  { stopAtFailure: true },
);
