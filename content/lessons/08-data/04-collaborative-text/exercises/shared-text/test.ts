import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import {
  asynchronous,
  constant,
  delay,
  executionOf,
  type Fault,
  links,
  partition,
  type Run,
  scripted,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _nodes = ["A", "B", "C"];
const _model = systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 5 }) }) });
const _ask = (at: string, atMs: number, operation: object) => ({ client: "user", at, atMs, operation });
const _delete = (at: string, atMs: number, position: number) => _ask(at, atMs, { f: "delete", position });
const _type = (at: string, atMs: number, position: number, word: string) =>
  [...word].map((character, index) =>
    _ask(at, atMs + 15 * index, { f: "insert", position: position + index, character }),
  );
type _Script = ReturnType<typeof _ask>[];

/** Holds all messages between a replica and the others. The user still reaches it. */
const _cutOff = (node: string, atMs: number, forMs: number) =>
  _nodes
    .filter((other) => other !== node)
    .flatMap((other) => [
      partition({ from: [node], to: [other] }, { atMs, forMs }),
      partition({ from: [other], to: [node] }, { atMs, forMs }),
    ]);

/** A script, followed by a read at each replica. */
const _setup = (script: _Script, faults: Fault[], readMs = 3_000) => ({
  nodes: _nodes,
  model: _model,
  faults,
  workload: scripted([...script, ..._nodes.map((at) => _ask(at, readMs, { f: "read" }))], { patienceMs: 12 }),
  until: { timeMs: readMs + 20 },
});

const _replies = ({ history }: Run, ...kinds: string[]) =>
  history
    .filter(({ kind, operation }) => kind === "ok" && kinds.includes((operation as { f: string }).f))
    .map(({ result }) => String(result));
const _unanswered = ({ history }: Run) =>
  history.some(({ kind }) => kind === "info" || kind === "fail")
    ? "A replica does not answer a request at once."
    : null;
const _quoted = (texts: string[], separator = ", ") => texts.map((text) => `“${text}”`).join(separator);

/** The event in which the user gets this text as the answer to a final read. */
function _eventOfRead(run: Run, text: string) {
  const { events, envelopes, messages } = executionOf(run, { limit: Infinity });
  return events.findLastIndex(({ envelope = -1 }) => {
    const { type, result } = Object(messages[envelopes[envelope]?.message ?? -1]);
    return type === "Reply" && String(result) === text;
  });
}

function _endsWith(allowed: string[], script: _Script, faults: Fault[] = [], readMs?: number) {
  const run = simulate(sharedText, _setup(script, faults, readMs));
  const [texts, late] = [_replies(run, "read"), _unanswered(run)];
  if (late !== null) return fails(late, { reason: "late", shows: run });
  if (new Set(texts).size > 1)
    return fails(`A, B and C should end with the same text, but they show ${_quoted(texts)}.`, {
      reason: "differ",
      event: _eventOfRead(
        run,
        texts.find((text) => !allowed.includes(text)) ?? texts.findLast((text) => text !== texts[0])!,
      ),
      shows: run,
    });
  return (
    allowed.includes(texts[0]!) ||
    fails(`All replicas end with “${texts[0]}”, but the edits should give ${_quoted(allowed, " or ")}.`, {
      reason: "text",
      shows: run,
    })
  );
}

/** Five letters that all replicas know, then eight insertions and two deletions over slow links. No letter occurs twice. */
function _busy(seed: number) {
  let drawn = seed * 7_919;
  const below = (limit: number) => (drawn = (drawn * 48_271) % 2_147_483_647) % limit;
  const edits = [..."fgh-ijk-lm"].flatMap((letter, index) => {
    const [at, atMs] = [_nodes[below(3)]!, 1_200 + 15 * index];
    return letter === "-" ? [_delete(at, atMs, below(4))] : _type(at, atMs, below(4), letter);
  });
  const delays = _nodes.flatMap((from) =>
    _nodes
      .filter((to) => to !== from)
      .flatMap((to) => [1, 2, 3, 6, 7].map((nth) => delay(from, to, { nth, forMs: 1 + below(120) }))),
  );
  return _setup([..._type("A", 0, 0, "abcde"), ...edits], delays);
}

function _mistakeIn(run: Run) {
  const [ends, deleted, texts] = [
    _replies(run, "read"),
    _replies(run, "delete"),
    _replies(run, "insert", "read"),
  ];
  if (new Set(ends).size > 1) return "The replicas end with different texts.";
  if (
    [...ends[0]!].sort().join() !== [..."abcdefghijklm"].filter((letter) => !deleted.includes(letter)).join()
  )
    return "The final text does not consist of exactly the characters that nobody deleted.";
  const shared = (a: string, b: string) => [...a].filter((letter) => b.includes(letter)).join();
  return texts.every((a) => texts.every((b) => shared(a, b) === shared(b, a)))
    ? null
    : "Two characters swap places from one reply to another.";
}

judge(
  {
    "one replica edits a short word like an ordinary editor": () => {
      const script = [
        ..._type("A", 0, 0, "tot"),
        ..._type("A", 50, 0, "s"),
        _delete("A", 70, 1),
        ..._type("A", 90, 2, "r"),
      ];
      const run = simulate(sharedText, { ..._setup(script, []), until: { timeMs: 110 } });
      const [got, wanted] = [
        _quoted(_replies(run, "insert", "delete")),
        _quoted(["t", "to", "tot", "stot", "t", "sort"]),
      ];
      return (
        got === wanted ||
        fails(
          `The user types “tot” and edits it into “sort”. A should reply ${wanted}, but its replies are ${got || "missing"}.`,
          {
            reason: "replies",
            shows: run,
          },
        )
      );
    },
    "a user can insert into a text that somebody else typed": () =>
      _endsWith(["a chat for two"], [..._type("C", 0, 0, "a cat for two"), ..._type("A", 1_200, 3, "h")]),
    "all replicas delete the right one of several equal letters": () =>
      _endsWith(["banna"], [..._type("A", 0, 0, "banana"), _delete("A", 100, 3)]),
    "words that are typed at the same place during a partition stay whole": () =>
      _endsWith(
        ["abcxyz", "xyzabc"],
        [..._type("A", 10, 0, "abc"), ..._type("B", 15, 0, "xyz")],
        _cutOff("A", 0, 100),
      ),
    "an insertion survives if two other users delete its neighbor": () =>
      _endsWith(
        ["cut"],
        [
          ..._type("A", 0, 0, "cat"),
          _delete("A", 1_200, 1),
          _delete("C", 1_200, 1),
          ..._type("B", 1_200, 2, "u"),
        ],
        _cutOff("B", 1_190, 100),
      ),
    "edits may overtake the character that they refer to": () =>
      _endsWith(
        ["bc"],
        [..._type("A", 0, 0, "abc"), _delete("A", 50, 0)],
        [delay("A", "B", { nth: 1, forMs: 100 })],
      ),
    "three busy users end with one text, in which nothing is lost or swapped": () =>
      overSeeds(sharedText, _busy(1), {
        count: 30,
        vary: _busy,
        wrong: (run) => _unanswered(run) ?? _mistakeIn(run),
        stopAtFailure: true,
      }),
    "three long words at the same place stay whole through a long partition": () => {
      const words = ["partitioning", "REPLICATIONS", "012345678901"];
      const orders = ["012", "021", "102", "120", "201", "210"].map(
        (order) => `[${[...order].map((i) => words[Number(i)]).join("")}]`,
      );
      return _endsWith(
        orders,
        [..._type("B", 0, 0, "[]"), ...words.flatMap((word, i) => _type(_nodes[i]!, 1_200, 1, word))],
        [..._cutOff("A", 1_190, 6_000), ..._cutOff("B", 1_190, 3_000)],
        9_000,
      );
    },
    "twelve deletions and many insertions all stay in effect, even if the first character arrives late": () =>
      _endsWith(
        ["abc!"],
        [
          ..._type("A", 0, 0, "abcdefghijklmno"),
          ..._type("B", 1_200, 15, "!"),
          ...Array.from({ length: 12 }, (_, i) => _delete("B", 1_220 + 15 * i, 3)),
        ],
        [delay("A", "C", { nth: 1, forMs: 1_600 })],
      ),
    "an insertion lands in the right place after a hundred characters were typed between two others": () => {
      const line = "0123456789".repeat(10);
      return _endsWith(
        [`[ab${line.slice(0, 90)}!${line.slice(90)}]`],
        [..._type("A", 0, 0, "[ab]"), ..._type("A", 60, 3, line), ..._type("A", 1_600, 93, "!")],
      );
    },
    "over a hundred deletions stay in effect, even if they all overtake the first character": () =>
      _endsWith(
        ["01234"],
        [
          ..._type("A", 0, 0, "0123456789".repeat(11)),
          ...Array.from({ length: 105 }, (_, i) => _delete("B", 3_000 + 15 * i, 5)),
        ],
        [delay("A", "C", { nth: 1, forMs: 5_000 })],
        7_000,
      ),
    "any character can be typed, also backward, and be deleted elsewhere": () => {
      const characters = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i));
      const typed = characters.flatMap((character, i) => _type("A", 30 + 15 * i, 1, character));
      return _endsWith(
        [`[${characters.toReversed().slice(1).join("")}]`],
        [..._type("A", 0, 0, "[]"), ...typed, _delete("B", 2_700, 1)],
        [],
        4_000,
      );
    },
  },
  { stopAtFailure: true },
);
