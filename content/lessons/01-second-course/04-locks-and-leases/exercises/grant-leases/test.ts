import { fails, judge, overFaults, type Picker, privateSeed } from "lightcone/checkers/judge";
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

function _simulate({ asks, faults = [], withinMs = 3000 }: _Case, seed: number) {
  const lines = asks.map(([at, atMs]) => ({
    client: `${at}'s client`,
    at,
    atMs,
    operation: { f: "acquire" },
  }));
  return simulate(leaseService, {
    nodes: ["lock", "A", "B", "C"],
    model: _model,
    seed,
    faults,
    workload: scripted(lines, { patienceMs: 10_000 }),
    until: { timeMs: Math.max(...lines.map(({ atMs }) => atMs)) + withinMs + 21 },
  });
}

type _Run = ReturnType<typeof _simulate>;

const _grantsIn = ({ history }: _Run) => history.filter(({ kind }) => kind === "ok");

/** Shows the run at a node's last event up to this time. */
function _shownAt(run: _Run, node: string, at: number) {
  const { events } = run.trace;
  const event = events.state.findLastIndex(
    (_, i) => run.names[events.node.at(i)] === node && events.at.at(i) <= at,
  );
  const shows = run.drawn({
    label: ({ type, result }, { operation }) =>
      operation ? (type === "Request" ? "lock?" : `token ${JSON.stringify(result)}`) : undefined,
  });
  return { shows, event };
}

function _isSafe(run: _Run) {
  const grants = _grantsIn(run);
  for (const [i, { client, at, result }] of grants.entries()) {
    const failure = (reason: string, says: string) => fails(says, { reason, ..._shownAt(run, client, at) });
    if (typeof result !== "number")
      return failure("no token", `${client} gets a token that is not a number.`);
    const last = grants[i - 1];
    if (!last) continue;
    const gapMs = (at - last.at) / 1000;
    if (gapMs < 100)
      return failure(
        "exclusion",
        `${client} gets the lock only ${gapMs} ms after ${last.client}, who is using it for 100 ms.`,
      );
    if (result <= Number(last.result))
      return failure(
        "tokens",
        `${client} gets token ${result} after ${last.client} got token ${Number(last.result)}, but tokens must grow.`,
      );
  }
  return true;
}

/** A request and its reply each travel for 10 ms. */
function _isInTime(run: _Run, { crashed, withinMs = 3000 }: _Case) {
  const grants = _grantsIn(run);
  const waiting = run.history.find(
    ({ kind, client, id, at }) =>
      kind === "invoke" &&
      client !== `${crashed}'s client` &&
      !grants.some((grant) => grant.id === id && (grant.at - at) / 1000 <= withinMs + 20),
  );
  return (
    !waiting ||
    fails(`${waiting.client} asks for the lock, and doesn't get it within the ${withinMs} ms allowed.`, {
      reason: "waits",
      advice:
        "Follow the request from the worker to the server and back. Which step is missing, or comes too late?",
      ..._shownAt(run, waiting.client.replace("'s client", ""), waiting.at + 1000 * withinMs),
    })
  );
}

function _playAll(cases: _Case[]) {
  for (const [i, one] of cases.entries()) {
    const run = _simulate(one, privateSeed(i + 1));
    const failure = [_isSafe(run), _isInTime(run, one)].find((outcome) => outcome !== true);
    if (failure) return failure;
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
const _someLink = (pick: Picker): readonly [string, string] => pick.oneOf(_links);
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
        { asks: [..."AAAAAAAAAAABCB"].map((worker, i) => [worker, 1 + 1250 * i]), withinMs: 50 },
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
        // An old message arrives during each of A's later attempts.
        ...Array.from({ length: 40 }, (_, i): _Case => ({
          asks: [
            ["A", 1],
            ["B", 25],
          ],
          faults: [_lateToA(35 + 20 * i)],
        })),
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

    "a worker gets the lock after a crash and a lost message, or after several lost messages": () =>
      _playAll([
        ..._onEachMessage((from, to, nth) => [drop(from, to, { nth }), crash("A", { atMs: 40 })]).map(
          (one) => ({ ...one, crashed: "A" }),
        ),
        { asks: [["A", 1]], faults: [1, 2, 3].map((nth) => drop("A", "lock", { nth })) },
      ]),

    // The task promises that only a few messages fail, so these runs have no deadline.
    "turns never overlap, however many messages are lost or late": () =>
      overFaults({
        kinds: {
          loss: ({ nth }, pick) => drop(..._someLink(pick), { nth }),
          delay: ({ nth, forMs }, pick) => delay(..._someLink(pick), { nth, forMs: 10 + forMs }),
        },
        withinMs: 1,
        longestMs: 1_000,
        count: 60,
        run: ({ faults, seed }) => _simulate({ asks: _all, faults }, seed),
        check: _isSafe,
      }),

    "tokens still grow after hundreds of turns": () =>
      _playAll([{ asks: Array.from({ length: 300 }, (_, i) => ["ABC"[i % 3]!, 1 + 1250 * i]) }]),
  },
  { stopAtFailure: true },
);
