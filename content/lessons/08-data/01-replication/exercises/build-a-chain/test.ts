import { fails, judge } from "lightcone/checkers/judge";
import {
  asynchronous,
  clog,
  constant,
  delay,
  drop,
  duplicate,
  executionOf,
  type Fault,
  links,
  perfectClocks,
  scripted,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _values = ["x", "y", "x", "z"];
const _model = systemModel({
  timing: asynchronous(),
  links: links({ latency: constant({ ms: 10 }), loss: 0, duplication: 0 }),
  clocks: perfectClocks,
});

const _mostEvents = (values: string[], timeMs: number) =>
  values === _values ? 5_000 : Math.max(50_000, timeMs);

type _Case = {
  nodes: string[];
  gapMs: number;
  faults: Fault[];
  values?: string[];
  /** All faults are over two seconds before this. */
  settledMs?: number;
  /** The servers that Bob reads. Default: all. */
  read?: string[];
  /** Bob reads only at the end, and not after each confirmation. */
  isReadOnce?: boolean;
  /** A description of the faults, which follows that of a failure. */
  story?: string;
};

/** The appends, and a read that reaches the servers at each of the given times. */
function _run(
  { nodes, gapMs, faults, values = _values, read = nodes }: _Case,
  readsMs: number[],
  timeMs: number,
) {
  const appends = values.map((value, n) => ({
    client: "Ann",
    at: "A",
    atMs: 1 + gapMs * n,
    operation: { f: "append", value },
  }));
  const inspections = readsMs.flatMap((ms) =>
    read.map((at) => ({ client: "Bob", at, atMs: ms - 10, operation: { f: "read", at } })),
  );
  const shortcuts = nodes.flatMap((from, i) =>
    nodes.filter((_, j) => Math.abs(i - j) > 1).map((to) => clog(from, to, { atMs: 0 })),
  );
  const workload = scripted([...appends, ...inspections], { patienceMs: timeMs + 60_000 });
  return simulate(chain, {
    nodes,
    model: _model,
    workload,
    faults: [...shortcuts, ...faults],
    until: { timeMs, events: _mostEvents(values, timeMs) },
  });
}

/** Of a long list, only the values around `place`. */
function _inWords(list: unknown, place: number) {
  if (!Array.isArray(list)) return "no list";
  const words = list.map((value) => `“${typeof value === "string" ? value : JSON.stringify(value)}”`);
  if (words.length <= 15) return words.join(", ") || "an empty list";
  const from = Math.max(0, place - 2);
  const before = from > 0 ? ["…"] : [];
  const after = from + 4 < words.length ? ["…"] : [];
  return [...before, ...words.slice(from, from + 4), ...after].join(", ");
}

const _answers = ({ history }: ReturnType<typeof _run>, to: string) =>
  history.filter(({ kind, client }) => kind === "ok" && client === to);

function _failure(given: _Case) {
  const { values = _values, settledMs = 2_600, story = "" } = given;
  const told: typeof fails = (says, details) => fails(`${says} ${story}`.trim(), details);
  const run = _run(given, [], settledMs + 500);
  if (run.metrics.events >= _mostEvents(values, settledMs))
    return told(
      `The servers are still busy after ${run.metrics.events} events, far more than Ann's appends need.`,
      {
        reason: "flood",
        shows: run,
      },
    );
  const confirmed = _answers(run, "Ann").map(({ id, at }) => ({
    count: Number(id.split("-")[1]),
    sentMs: at / 1_000 - 10,
  }));

  // The same run again, with a look at every copy just after each confirmation.
  const readsMs = [...(given.isReadOnce ? [] : confirmed).map(({ sentMs }) => sentMs + 0.5), settledMs];
  const inspected = _run(given, readsMs, settledMs + 20);
  const lists = _answers(inspected, "Bob");
  for (const { operation, result, at } of lists) {
    const readMs = at / 1_000 - 10;
    const server = (operation as { at: string }).at;
    const found: unknown[] = Array.isArray(result) ? result : [];
    const odd = found.findIndex((value, n) => value !== values[n]);
    const has = `Bob finds ${_inWords(result, odd < 0 ? found.length : odd)} at ${server}`;
    // The scene has only this read, and ends when Bob gets its answer.
    const failure = (reason: string, but: string) => {
      const shows = _run({ ...given, read: [server] }, [readMs], readMs + 11);
      const { events, nodes } = executionOf(shows, { limit: Infinity });
      const event = events.findLastIndex(({ node }) => nodes[node] === "Bob");
      return told(`${has}, but ${but}.`, { reason, shows, event });
    };
    if (!Array.isArray(result) || odd >= 0)
      return failure("wrong list", `Ann's appends are ${_inWords(values, odd)}, in this order`);
    const missing = confirmed.find(({ count, sentMs }) => sentMs < readMs && count > result.length);
    if (missing)
      return failure(
        "too early",
        `Ann's append number ${missing.count} was already confirmed, so every server should have it`,
      );
  }

  const inTime = confirmed.filter(({ sentMs }) => sentMs < settledMs).map(({ count }) => count);
  const open = values.findIndex((_, n) => !inTime.includes(n + 1));
  if (open >= 0)
    return told(
      `After ${settledMs} ms, Ann is still waiting for the confirmation of her append number ${open + 1}.`,
      {
        reason: "unconfirmed",
        shows: run,
      },
    );
  const isPrompt = ({ id, at }: (typeof lists)[number]) =>
    at - inspected.history.find((event) => event.id === id)!.at <= 21_000;
  if (lists.filter(isPrompt).length < readsMs.length * given.nodes.length)
    return told("Bob asks each server for its list, but at least one doesn't answer at once.", {
      reason: "no read",
      shows: inspected,
    });
  if (executionOf(run, { limit: Infinity }).envelopes.some(({ sentAt }) => sentAt > 1_000 * settledMs))
    return told("Everything is confirmed, but the servers keep sending.", {
      reason: "never quiet",
      shows: run,
    });
  return null;
}

function _check(chains: string[], plans: Fault[][]) {
  for (const names of chains)
    for (const faults of plans)
      for (const gapMs of [3, 70]) {
        const failure = _failure({ nodes: [...names], gapMs, faults });
        if (failure) return failure;
      }
  return true;
}

function _sentToB(run: ReturnType<typeof _run>) {
  const { envelopes, nodes } = executionOf(run, { limit: Infinity });
  return envelopes
    .filter(({ from, to }) => nodes[from] === "A" && nodes[to] === "B")
    .map(({ sentAt }) => sentAt / 1_000);
}

/** Nothing reaches B, so the head has to keep repeating. */
function _repeatsInTime() {
  const run = _run({ nodes: ["A", "B"], gapMs: 3, faults: [clog("A", "B", { atMs: 0 })] }, [], 600);
  const sentMs = _sentToB(run);
  const pauseMs = Math.round(Math.max(...sentMs.map((ms, i) => (sentMs[i + 1] ?? 600) - ms)));
  // The appends arrive within 10 ms, and each may restart the timer.
  return (
    pauseMs <= 110 ||
    fails(
      `A has no acknowledgment, but sends nothing to B for ${pauseMs} ms. It must try again within 100 ms.`,
      {
        reason: "rarely",
        shows: run,
      },
    )
  );
}

const _links = [
  ["A", "B"],
  ["B", "C"],
  ["B", "A"],
  ["C", "B"],
] as const;
const _onEachLink = (plans: (from: string, to: string) => Fault[][]) =>
  _check(
    ["ABC"],
    _links.flatMap(([from, to]) => plans(from, to)),
  );

function _survivesEverything() {
  const nodes = [..."ABCD"];
  const values = [..."xxzy", "", ..."abcdefg"];
  for (const [from, to] of [..._links, ["C", "D"], ["D", "C"]] as const) {
    const faults = [
      delay(from, to, { nth: 1, forMs: 300 }),
      duplicate(from, to, { nth: 2, againAfterMs: 4_300 }),
      clog(from, to, { atMs: 150, forMs: 4_000 }),
      ...[4_200, 4_400, 4_600].map((atMs) => clog(to, from, { atMs, forMs: 100 })),
    ];
    const story = `The link from ${from} to ${to} is unreliable in this run, and down for four seconds.`;
    const failure = _failure({ nodes, gapMs: 20, values, faults, settledMs: 6_700, story });
    if (failure) return failure;
  }
  return true;
}

judge(
  {
    "without faults, chains of two, three and four servers copy and confirm four appends": () =>
      _check(["AB", "ABC", "ABCD"], [[]]),
    "a message may be lost": () => _onEachLink((from, to) => [1, 4].map((nth) => [drop(from, to, { nth })])),
    "a link may be down for half a second": () =>
      _onEachLink((from, to) => [[clog(from, to, { atMs: 15, forMs: 500 })]]),
    "messages may be late or arrive twice": () =>
      _onEachLink((from, to) => [
        [delay(from, to, { nth: 1, forMs: 300 })],
        [duplicate(from, to, { nth: 1, againAfterMs: 300 })],
        [duplicate(from, to, { nth: 1, againAfterMs: 65 }), drop(to, from, { nth: 2 })],
      ]),
    "in a short outage, an unacknowledged message is repeated at least every 100 ms": _repeatsInTime,
    "an unacknowledged message is repeated at most every 20 ms": () => {
      const run = _run(
        { nodes: ["A", "B"], gapMs: 0, values: ["x"], faults: [clog("A", "B", { atMs: 0 })] },
        [],
        600,
      );
      const count = new Set(_sentToB(run)).size;
      return (
        count <= 31 ||
        fails(
          `For one append, A sends to B ${count} times in 600 ms, but it may repeat a message only every 20 ms.`,
          { reason: "often", shows: run },
        )
      );
    },
    "four servers copy twelve appends through long, repeated and combined faults": _survivesEverything,
    "a link may be down for half a minute": () =>
      _failure({
        nodes: ["A", "B"],
        gapMs: 0,
        values: ["x"],
        faults: [clog("A", "B", { atMs: 0, forMs: 30_000 })],
        settledMs: 32_000,
      }) ?? true,
    "the list may grow to 300 values, and old messages may arrive again after all of them": () => {
      const values = Array.from({ length: 300 }, (_, n) => `v${n + 1}`);
      const faults = values.map((_, n) => duplicate("A", "B", { nth: n + 1, againAfterMs: 45_000 }));
      const story = "Each of the first 300 messages from A to B arrives again 45 seconds later.";
      return (
        _failure({
          nodes: ["A", "B"],
          gapMs: 150,
          values,
          faults,
          settledMs: 93_000,
          isReadOnce: true,
          story,
        }) ?? true
      );
    },
    "a link may be down for over two minutes": () =>
      _failure({
        nodes: ["A", "B"],
        gapMs: 0,
        values: ["x"],
        faults: [clog("A", "B", { atMs: 0, forMs: 130_000 })],
        settledMs: 132_000,
      }) ?? true,
  },
  { stopAtFailure: true },
);
