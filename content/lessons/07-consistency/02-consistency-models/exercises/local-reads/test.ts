import { checkLinearizability, explore, register } from "lightcone/checkers";
import { fails, judge, type Scenario, serviceChecks } from "lightcone/checkers/judge";
import {
  asynchronous,
  clog,
  delay,
  draw,
  type Fault,
  perfectClocks,
  type ScriptLine,
  scripted,
  stream,
  systemModel,
} from "lightcone/simulation";

const _three = ["A", "B", "C"];
const _four = ["P", "Q", "R", "S"];
const _pick = <Item>(items: readonly Item[], n: number) => items[Math.floor(Math.abs(n)) % items.length]!;
const _linksOf = (nodes: string[]) =>
  nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => [from, to] as const));

const _write = (at: string, atMs: number, value: number): ScriptLine => ({
  client: "Ann",
  at,
  atMs,
  operation: { f: "write", value },
});
/** One read at each node, one after another. */
const _reads = (nodes: string[], fromMs: number): ScriptLine[] =>
  nodes.map((at, i) => ({ client: "Ben", at, atMs: fromMs + 25 * i, operation: { f: "read" } }));

const _scenario = (
  nodes: string[],
  seeds: number,
  patienceMs: number,
  plan: (seed: number) => { lines: ScriptLine[]; faults?: Fault[] },
): Scenario<unknown> => ({
  nodes,
  seeds,
  vary(seed) {
    const { lines, faults = [] } = plan(seed);
    const timeMs = Math.max(...lines.map(({ atMs }) => atMs)) + patienceMs + 1;
    return { workload: scripted(lines, { patienceMs }), faults, until: { timeMs } };
  },
  wrong({ history }) {
    const answered = history.filter(({ kind }) => kind === "ok").map(({ id }) => id);
    const open = history.find(({ id }) => !answered.includes(id));
    if (!open) return null;
    const { f } = open.operation as { f: string };
    return fails(
      `A client sends a ${f} at ${Math.round(open.at / 1000)} ms, and still has no result when the time is up.`,
      {
        reason: `unanswered ${f}`,
      },
    );
  },
});

/** Successive seeds delay the first message on each link, then the second, and then the third. */
const _late = (seed: number) =>
  delay(..._pick(_linksOf(_three), seed), { nth: _pick([1, 2, 3], seed / 6), forMs: 2_000 });

/** All messages from the writer to one node are late, except perhaps the first. Clients read just before they arrive. */
function _stall(seed: number, forMs: number) {
  const [from, to] = _pick(_linksOf(_three), seed);
  return {
    lines: [_write(from, 0, 1), ...[forMs / 2, forMs - 500].flatMap((ms) => _reads(_three, ms))],
    faults: [1, 2, 3].slice(_pick([0, 1], seed / 6)).map((nth) => delay(from, to, { nth, forMs })),
  };
}

/** The writer's first messages to one node are late, and a crowd reads at the third node. */
function _crowd(seed: number) {
  const [from, to] = _pick(_linksOf(_three), seed);
  const third = _three.find((node) => node !== from && node !== to)!;
  return {
    lines: [_write(from, 0, 1), ..._reads(Array<string>(120).fill(third), 60)],
    faults: [1, 2].map((nth) => delay(from, to, { nth, forMs: 3_500 })),
  };
}

const _hourMs = 3_600_000;
const _stallOf = (forMs: number) => _scenario(_three, 12, 3 * forMs + 2_000, (seed) => _stall(seed, forMs));

/** An hour of nodes that never rest would take too long to simulate, so they get 70 seconds. */
const _longStall: Scenario<unknown> = {
  ..._stallOf(_hourMs),
  vary(seed, preview) {
    const planned = _stallOf(_hourMs).vary!(seed, preview);
    const { endedBy } = preview({ ...planned, until: { ...planned.until, events: 1_000 } });
    return endedBy === "events" ? _stallOf(70_000).vary!(seed, preview) : planned;
  },
};

/** Random reads and writes at all nodes, while a random share of the messages is late. */
function _anyDay(seed: number) {
  const chance = stream(seed, "a day");
  let drawn = 0;
  const below = (count: number) => Math.floor(count * draw(chance, drawn++));
  const withinMs = _pick([20, 200, 600], below(3));
  const writes = Array.from({ length: 2 + below(6) }, (_, i) =>
    _write(_pick(_three, below(3)), below(withinMs), i + 1),
  );
  const reads = Array.from({ length: 3 }, () => _reads(_three, below(withinMs + 300))).flat();
  const faults = _linksOf(_three).flatMap((link) => {
    const share = below(4);
    return Array.from({ length: 12 }, (_, i) => i + 1)
      .filter(() => below(4) < share)
      .map((nth) => delay(...link, { nth, forMs: 1 + below(200) }));
  });
  return { lines: [...writes, ...reads, ..._reads(_three, 3_000)], faults };
}

/** Ann writes while Ben reads at two nodes in turn. A design with very many states is searched in part. */
function _explore(writer: string, readers: string[]) {
  const found = explore(scoreboard, {
    nodes: _three,
    model: systemModel({ timing: asynchronous(), clocks: perfectClocks }),
    workload: scripted([_write(writer, 0, 1), ..._reads(readers, 0)]),
    bounds: {
      timers: { "clients are patient": ({ id }, { name }) => _three.includes(id) || name !== "patience" },
      clockReadingsMs: [1_000],
    },
    history: {
      "the history is linearizable": (history) => checkLinearizability(register, history).kind === "ok",
    },
    liveness: false,
    limits: { states: 10_000 },
  });
  return found.verdict.kind !== "illegal" || found;
}

const _checks = serviceChecks(scoreboard as never, {
  specification: register,
  progress: false,
  seeds: 0,
  advice: {
    "unanswered read":
      "Every read needs a reply, even before the first write. Which handler should send this one?",
    "unanswered write":
      "A write needs a reply too. Which handler should send it, and what has to arrive first?",
  },
  scenarios: {
    "every node returns the last value that was written": _scenario(_three, 3, 1_020, (seed) => ({
      lines: [
        ..._reads(_three, 0),
        _write(_pick(_three, seed), 100, 7),
        _write(_pick(_three, seed + 1), 1_200, 0),
        ..._reads(_three, 2_300),
      ],
    })),
    "long after a write, nodes answer reads although the links between them are cut": _scenario(
      _three,
      3,
      1_020,
      (seed) => ({
        lines: [_write(_pick(_three, seed), 0, 1), ..._reads(_three, 2_100)],
        faults: _linksOf(_three).map((link) => clog(...link, { atMs: 2_050 })),
      }),
    ),
    "clients read while a message of a write is late": _scenario(_three, 36, 4_000, (seed) => ({
      lines: [_write(_pick(_three, seed / 18), 0, 1), ...[60, 1_500].flatMap((ms) => _reads(_three, ms))],
      faults: [_late(seed)],
    })),
    "several writes overlap": _scenario(_four, 20, 1_020, (seed) => ({
      lines: [
        ...[0, 1, 0, 2].map((place, i) => _write(_pick(_four, seed + place), 3 * i, 9 - i)),
        ...[10, 300].flatMap((ms) => _reads(_four, ms)),
      ],
    })),
    "writes overlap while many messages are late": _scenario(_three, 60, 6_000, (seed) => ({
      lines: [
        ...[0, 1, 2].map((i) => _write(_pick(_three, seed + i * (seed >> 2)), 70 * i, 9 - i)),
        ...[100, 250, 400, 550, 700, 1_500].flatMap((ms) => _reads(_three, ms)),
      ],
      faults: _linksOf(_three).flatMap((link, i) =>
        [1, 2, 3, 4].flatMap((nth) => {
          const chance = Math.abs((seed + 17) * (4 * i + nth + 5) ** 3) % 101;
          return chance < 35 ? [delay(...link, { nth, forMs: 50 + 12 * chance })] : [];
        }),
      ),
    })),
    "reads are answered although nobody ever writes": _scenario(_three, 1, 1_020, () => ({
      lines: _reads(_three, 0),
    })),
    "a write overlaps a burst of writes at another node": _scenario(_three, 24, 4_000, (seed) => {
      const [busy, other] = _pick(_linksOf(_three), seed);
      const burst = Array.from({ length: _pick([2, 3, 4, 5], seed / 6) }, (_, i) => _write(busy, i, i + 1));
      return {
        lines: [...burst, _write(other, 0, 9), ..._reads(_three, 1_500)],
        // Each of the two hears late of the other's writes.
        faults: Array.from({ length: 12 }, (_, i) => i + 1).flatMap((nth) => [
          delay(busy, other, { nth, forMs: 60 }),
          delay(other, busy, { nth, forMs: 60 }),
        ]),
      };
    }),
    "reads are current and local after many writes, some of the same value": _scenario(
      _four,
      4,
      1_020,
      (seed) => {
        const values = [5, 5, 0, 0, 12, 2.5, 5, -1, 1e15, 9, 10, 10];
        return {
          lines: [
            ...values.flatMap((value, i) => [
              _write(_pick(_four, seed * i), 300 * i, value),
              ..._reads([_pick(_four, seed + i)], 300 * i + 200),
            ]),
            ..._reads(_four, 5_400),
          ],
          faults: _linksOf(_four).map((link) => clog(...link, { atMs: 5_350 })),
        };
      },
    ),
    // A design with three rounds suffers the three delays one after another.
    "messages between two of four nodes are five seconds late": _scenario(_four, 24, 17_000, (seed) => {
      const [from, to] = _pick(_linksOf(_four), seed);
      return {
        lines: [_write(from, 0, 1), ...[300, 4_500].flatMap((ms) => _reads(_four, ms))],
        faults: [1, 2, 3]
          .slice(_pick([0, 1], seed / 12))
          .map((nth) => delay(from, to, { nth, forMs: 5_000 })),
      };
    }),
    "all four nodes write, and one of them hears late of two others": _scenario(_four, 24, 10_000, (seed) => {
      const [first, second] = _pick(_linksOf(_four), seed);
      const others = _four.filter((node) => node !== first && node !== second);
      const [third, last] = _pick(_linksOf(others), seed / 12);
      return {
        lines: [
          _write(first, 0, 1),
          _write(second, 0, 2),
          _write(third, 60, 3),
          _write(last, 60, 4),
          ..._reads(_four, 2_000),
        ],
        faults: [second, third].flatMap((from) =>
          [1, 2, 3, 4].map((nth) => delay(from, last, { nth, forMs: 200 })),
        ),
      };
    }),
    "eight reads arrive at one node while a message of a write is late": _scenario(
      _three,
      18,
      4_000,
      (seed) => ({
        lines: [_write("A", 0, 1), ..._reads(Array<string>(8).fill("B"), 60)],
        faults: [_late(seed)],
      }),
    ),
    "120 reads arrive at one node while the messages of a write are late": _scenario(
      _three,
      6,
      15_000,
      _crowd,
    ),
    "reads are still current after 270 writes": _scenario(_three, 1, 1_020, (seed) => ({
      lines: Array.from({ length: 270 }, (_, i) => [
        _write(_pick(_three, seed + i / 2), 300 * i, i),
        ...(i % 10 === 9 ? _reads(_three, 300 * i + 200) : []),
      ]).flat(),
    })),
    "messages are late by more than a minute": _longStall,
    "clients read and write at random, while random messages are late": _scenario(
      _three,
      40,
      15_000,
      _anyDay,
    ),
  },
});

judge(
  {
    ..._checks,
    "one write and two reads are linearizable, however the messages overtake each other": () =>
      _explore("A", ["B", "C"]),
  },
  { stopAtFailure: true },
);
