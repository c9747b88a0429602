import { explore } from "lightcone/checkers";
import { fails, type Invariant, judge, type Scenario, serviceChecks } from "lightcone/checkers/judge";
import {
  asynchronous,
  delay,
  links,
  type Protocol,
  scripted,
  systemModel,
  uniform,
} from "lightcone/simulation";

type _Phone = { readonly screen: readonly string[] };

// The texts are not in alphabetical order, so sorting them does not help. Some resemble an earlier one.
const _texts = [
  "tea",
  "pie",
  "soup",
  "jam",
  "rice",
  "ice",
  "nuts",
  "Tea",
  "oats, milk: 2 | 3",
  "ham",
  "kale",
  "10",
  "0",
];

/** Long conversations number the texts. */
const _textOf = (post: number) => _texts[post] ?? `${_texts[post % _texts.length]} ${post}`;
const _startsWith = (long: readonly string[], short: readonly string[]) =>
  short.every((text, i) => long[i] === text);

const _grows: Invariant<_Phone> =
  () =>
  ({ node, before, after }) => {
    if (!Array.isArray(after?.screen)) return `The state of ${node} needs a list named screen.`;
    return before && !_startsWith(after.screen, before.screen)
      ? `${node} moves or removes a post that it has already shown, but a screen may only grow.`
      : null;
  };

const _asWritten: Invariant<_Phone> = () => {
  const written: Record<string, string[]> = {};
  return ({ node, before, after, event }) => {
    const cause = event.cause as { type?: string; operation?: { text: string } } | null;
    if (cause?.type === "Request" && cause.operation) (written[node] ??= []).push(cause.operation.text);
    for (const [place, text] of (after?.screen ?? []).entries()) {
      if (before?.screen[place] === text) continue;
      const above = after.screen.slice(0, place);
      const posts = Object.values(written).find((texts) => texts.includes(text));
      if (!posts) return `${node} shows ${JSON.stringify(text)}, which nobody wrote.`;
      if (above.includes(text)) return `${node} shows “${text}” twice, although it was posted only once.`;
      const skipped = posts.slice(0, posts.indexOf(text)).find((earlier) => !above.includes(earlier));
      if (skipped)
        return `${node} shows “${text}” ahead of “${skipped}”, which was written earlier on the same phone.`;
    }
    return null;
  };
};

const _sameOrder: Invariant<_Phone> = () => {
  let longest = { node: "", screen: [] as readonly string[] };
  return ({ node, after }) => {
    const screen = after?.screen ?? [];
    if (_startsWith(longest.screen, screen)) return null;
    if (!_startsWith(screen, longest.screen))
      return `Two screens disagree about the order: ${node} shows “${screen.join(", ")}”, but ${longest.node} shows “${longest.screen.join(", ")}”.`;
    longest = { node, screen };
    return null;
  };
};

const _minuteMs = 60_000;

/** A message between two phones, and its number on their link. */
type _Late = [from: number, to: number, nth: number];

/** Post i is written on phone `writers[i]`. Each seed shifts the phones by one. */
const _chatting = (
  nodes: string[],
  writers: number[],
  seeds: number,
  lateMs = 0,
  late: _Late[] = [],
  pauseMs = 0,
): Scenario<_Phone> => ({
  nodes,
  seeds,
  vary(seed, preview) {
    const phone = (place: number) => nodes[Math.abs(seed + place) % nodes.length]!;
    const lines = writers.map((writer, i) => ({
      client: "users",
      atMs: (8 + pauseMs) * i,
      at: phone(writer),
      operation: { text: _textOf(i) },
    }));
    // A phone may send its posts one at a time.
    const workMs = 2_200 + 200 * Math.max(0, writers.length - _texts.length);
    const withDelay = (forMs: number) => ({
      workload: scripted(lines, { patienceMs: 60_000 }),
      faults: late.map(([from, to, nth]) => delay(phone(from), phone(to), { nth, forMs })),
      until: { timeMs: workMs + pauseMs * (writers.length - 1) + forMs * late.length },
    });
    const planned = withDelay(lateMs);
    if (lateMs <= _minuteMs) return planned;
    // An hour of phones that never rest would take too long to simulate.
    const { endedBy } = preview({ ...planned, until: { ...planned.until, events: 2_000 } });
    return endedBy === "events" ? withDelay(_minuteMs + 10_000) : planned;
  },
  wrong(run) {
    for (const { id, state } of run.worldAt(run.metrics.events - 1).nodes.slice(0, nodes.length)) {
      const missing = writers.map((_, post) => _textOf(post)).find((text) => !state!.screen.includes(text));
      if (missing)
        return fails(`A user posts “${missing}”, but when the time is up, ${id} still doesn't show it.`, {
          reason: "missing",
        });
    }
    return null;
  },
});

const _chat = {
  view: ({ screen }: _Phone) => ({ screen: { entries: screen } }),
  ...groupChat,
} as unknown as Protocol<_Phone, never, never>;

/** One post on each of these phones, in every order of messages. A design with very many states is searched in part. */
function _explore(nodes: string[], writers: string[]) {
  const texts = _texts.slice(0, writers.length);
  const lines = writers.map((at, i) => ({ client: "users", atMs: 0, at, operation: { text: texts[i] } }));
  const found = explore(
    {
      ..._chat,
      always: {
        "all screens have the same order": (phones) =>
          phones.every(({ state: a }) =>
            phones.every(
              ({ state: b }) => _startsWith(a.screen, b.screen) || _startsWith(b.screen, a.screen),
            ),
          ),
        "no post appears twice": (phones) =>
          phones.every(({ state }) => new Set(state.screen).size === state.screen.length),
      },
    },
    {
      nodes,
      model: systemModel({ timing: asynchronous() }),
      workload: scripted(lines),
      bounds: {
        timers: { "users are patient": ({ id }, { name }) => id !== "users" || name !== "patience" },
      },
      liveness: false,
      limits: { states: 2_000 },
    },
  );
  return found.verdict.kind !== "illegal" || found;
}

const _checks = serviceChecks(_chat, {
  specification: null,
  progress: false,
  seeds: 0,
  advice: {
    missing:
      "Follow this post from the phone that it was written on. Which step should add it to each screen?",
  },
  model: systemModel({
    timing: asynchronous(),
    links: links({ latency: uniform({ betweenMs: [2, 40] }) }),
  }),
  invariants: {
    "a screen only grows": _grows,
    "each phone's posts appear once, in their order": _asWritten,
    "all screens have the same order": _sameOrder,
  },
  scenarios: {
    "one post reaches every screen": _chatting(["A", "B", "C"], [0], 3),
    "two phones post at the same time": _chatting(["A", "B"], [0, 1], 10),
    "one phone posts several times in a row": _chatting(["A", "B", "C"], [0, 0, 0], 12),
    "four phones all talk at once": _chatting(["P", "Q", "R", "S"], [0, 1, 0, 2, 1, 3, 0, 2], 16),
    "one message is three seconds late": _chatting(["A", "B", "C"], [0, 1, 0, 0], 6, 3_000, [[0, 1, 1]]),
    "one phone posts 13 times, and its first messages are late": _chatting(
      ["A", "B", "C"],
      _texts.map(() => 0),
      6,
      1_000,
      [
        [0, 1, 1],
        [0, 2, 1],
      ],
    ),
    "several messages of a long conversation are eleven seconds late": _chatting(
      ["A", "B"],
      _texts.map((_, i) => i % 2),
      2,
      11_000,
      [
        [0, 1, 2],
        [1, 0, 3],
      ],
    ),
    "one phone posts 120 times, and its first messages are late": _chatting(
      ["A", "B"],
      Array<number>(120).fill(0),
      2,
      20_000,
      [[0, 1, 1]],
    ),
    "the phones are quiet for seconds between posts": _chatting(
      ["A", "B", "C"],
      [0, 1, 1, 0],
      3,
      0,
      [],
      4_000,
    ),
    "a message is late by more than a minute": _chatting(["A", "B"], [0, 1, 0, 1], 2, 60 * _minuteMs, [
      [0, 1, 1],
    ]),
  },
});

judge(
  {
    ..._checks,
    "three phones never disagree about two posts, however their messages overtake each other": () =>
      _explore(["A", "B", "C"], ["B", "C"]),
  },
  { stopAtFailure: true },
);
