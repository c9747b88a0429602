/** Scenes that use most messages, for tests of languages. None of their authors' words has a small Latin letter. */
import { inOneLanguage, type Translation } from "@lightcone/base";
import { checkLinearizability, register } from "@lightcone/checkers";
import {
  eventWords,
  floorOf,
  focusedOn,
  momentAt,
  momentWords,
  sharedStory,
  storyOf,
  targetWords,
  wordedIn,
  wordingFor,
} from "@lightcone/diagrams/scene";
import { eager, model } from "@lightcone/diagrams/test/scenes";
import {
  asynchronous,
  constant,
  crash,
  crashRecovery,
  crashStop,
  defineProtocol,
  drop,
  effects,
  executionOf,
  isolate,
  links,
  partition,
  scripted,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { offersAt, positionOf, waitingIn } from "../src/rules.ts";
import { describeMoves } from "../src/client.ts";
import { play } from "./play.ts";

const { broadcast, redirect, refuse, reply, send, setTimer } = effects();

const views = {
  cards: (n) => ({ role: "R", term: n, F: n > 0, V: { votes: n, needed: 1 }, C: { value: n, shouldBe: 1 } }),
  checked: (n) => ({ C: { value: n > 0, shouldBe: true } }),
  crowded: (n) => ({ A: n, B: n, C: { value: n > 0, shouldBe: true }, D: n === 0 ? 1 : null, E: [n > 0] }),
  gauges: (n) => ({
    L: { level: 2 * n, capacity: 2 },
    K: { aheadMs: n, rate: 2 },
    T: { versions: n === 0 ? [] : [..."ABCDEFGHIJKL"].map((key) => ({ key, value: true })) },
  }),
  late: (n) => ({
    L: { level: 3 * n, capacity: 2 },
    K: { aheadMs: -n, rate: 0.5 },
    V: { votes: ["A"], needed: 2 },
  }),
  emptied: (n) => ({ D: n === 0 ? 1 : null, T: { versions: [] } }),
  wide: (n) => ({
    A: n,
    B: n,
    C: { value: n > 0, shouldBe: "WWWWWW" },
    D: { value: n, shouldBe: "WWWWWWWWWW" },
  }),
  logs: (n) => ({ L: { entries: [{ text: n > 0, term: 1 }], first: 2, committed: n } }),
  elected: (n) => ({ role: n > 0 ? "LEADER" : "R" }),
  holding: (n, { self }) => ({ role: `HAS ${n} ${self}` }),
  decided: (n) => ({ DECISION: { decided: n || null } }),
  commits: (n) => ({ L: { entries: ["X"], committed: n } }),
  intervals: (n) => ({ I: { interval: [n, 9], marks: [{ at: n, kind: "rejected" }, { at: 2 + n }] } }),
  trees: (n) => ({
    T: {
      tree: Array.from({ length: 30 + n }, (_, id) => ({
        id: `${id}`,
        parent: id === 0 ? null : `${id - 1}`,
      })),
      ...(n > 0 && { head: "30" }),
    },
  }),
};

const requests = (...operations) =>
  scripted(
    operations.map((f, place) => ({ client: "ANN", atMs: 5 + 50 * place, at: "A", operation: { f } })),
  );

function runWith(view, options = {}, handlers = {}) {
  const protocol = defineProtocol({
    name: "P",
    init: () => [0],
    onRequest: (n, { id }, { peers }) => [n + 1, reply(id, null), ...broadcast(peers, { type: "COPY" })],
    onMessage: { COPY: (n) => [n + 1] },
    onTimer: {},
    view,
    ...handlers,
  });
  return simulate(protocol, { nodes: 3, model, workload: requests("ADD"), ...options });
}

const timers = {
  init: ({ self }) => [
    0,
    ...(self === "A" ? ["TICK", "TIMEOUT", "next ROUND"] : []).map((name, place) =>
      setTimer(name, { afterMs: 20 + place }),
    ),
  ],
  onTimer: {
    TICK: (n) => [n + 1, ...["X", "Y", "Z"].map((type) => send("B", { type }))],
    TIMEOUT: (n) => [n + 1, send("B", { type: "X" }), send("C", { type: "Y" })],
    "next ROUND": (n) => [n + 1],
  },
  onMessage: { COPY: (n) => [n], X: (n) => [n], Y: (n) => [n], Z: (n) => [n] },
};

const buttons = {
  X: { crash: "BOSS" },
  Z: { pause: "A", forMs: 5 },
  UP: { restart: "crashed" },
  CUT: { cut: ["A", "B"] },
  OFF: { isolate: "C" },
  MEND: { repair: "all" },
  DROP: { lose: "COPY" },
  SLOW: { delay: "COPY", forMs: 500 },
};
const gameWith = (goal, options, handlers) =>
  runWith(views.cards, options, handlers).drawn({ moves: buttons, goal: { text: "WIN", ...goal } });
const game = gameWith({ moves: 3, atEnd: () => false });
const latency = constant({ ms: 10 });
const strict = (failures) => ({
  model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ latency }), ...failures }),
});
const faulty = (faults) => ({
  model: systemModel({
    timing: asynchronous(),
    links: links({ latency, ...faults }),
    failures: crashRecovery({ f: 1 }),
  }),
});
const isUntouched = {
  always: { ZERO: (nodes) => nodes.every(({ id, state }) => id === "A" || state === 0) },
};
const throws = { durable: (n) => n, onRestart: () => JSON.parse("") };

const refuses = {
  onRequest: (n, { id, operation: { f } }) => [
    n,
    ...{ ADD: [reply(id, "")], READ: [refuse(id, "NO")], "ASK?": [] }[f],
  ],
};
const movingCut = [isolate("B", { atMs: 1, forMs: 9 }), isolate("C", { atMs: 10, forMs: 9 })];

const redirects = {
  init: ({ self }) => [self === "A" ? 1 : 0],
  onRequest: (n, { id }) => (n === 1 ? [n, redirect(id, "B")] : [n + 1, reply(id, null)]),
};
const asksB = {
  init: ({ self }) => [0, ...(self === "C" ? [send("B", { type: "GET" })] : [])],
  onMessage: { GET: (n) => [n + 1, send("C", { type: "GOT", result: "" })], GOT: (n) => [n] },
};
const ticks = {
  init: ({ self }) => [0, ...(self === "B" ? [setTimer("TICK", { afterMs: 5_000 })] : [])],
  onTimer: { TICK: (n) => [n, setTimer("TICK", { afterMs: 5_000 })] },
};
const crowd = scripted(
  [..."ABCDEFGHIJKL"].map((at) => ({ client: `K${at}`, atMs: 5, at, operation: { f: "ADD" } })),
);
const staleRead = () =>
  simulate(
    { ...eager, view: () => ({}), onRequest: (n, { id }) => [n, reply(id, 7)] },
    { nodes: 2, model, workload: requests("read") },
  ).drawn({
    check: (history) => checkLinearizability(register, history),
  });
const cutting = (nodes) =>
  runWith(views.checked, { nodes }).drawn({
    moves: { CUT: [..."BCDEFGH"].slice(0, nodes - 1).map((other) => ({ cut: ["A", other] })) },
  });

/** The name of a scene, its run, and the reader's moves. */
const plays = [
  ["gauges", () => runWith(views.gauges), []],
  ["late clocks", () => runWith(views.late), ["Cut the link between A and B @0ms"]],
  ["a checked value", () => runWith(views.checked), ["Crash C @0ms"]],
  ["wide values", () => runWith(views.wide), []],
  ["a crowded card", () => runWith(views.crowded), ["Lose ADD"]],
  ["a crash and a request", () => runWith(views.cards), ["Crash B", "Restart B", "Ask A: ADD"]],
  ["a partition", () => runWith(views.logs), ["Cut C off @0ms", "Reconnect C"]],
  ["a log", () => runWith(views.logs), ["Cut the link between A and C @0ms"]],
  ["commits", () => runWith(views.commits), ["Delay COPY from A to B"]],
  ["a late answer", () => runWith(views.intervals), ["Delay an answer"]],
  ["an election", () => runWith(views.elected), []],
  ["a role with a verb", () => runWith(views.holding, { nodes: 5 }).drawn({ moves: buttons }), ["Z @0ms"]],
  ["a decision", () => runWith(views.decided), []],
  ["a tree", () => runWith(views.trees), []],
  ["timers", () => runWith(views.checked, {}, timers), []],
  ["many nodes", () => runWith(views.checked, { nodes: 9 }), ["Cut A off @0ms", "Reconnect A"]],
  ["idle nodes", () => runWith(views.checked, { nodes: 9 }, refuses), []],
  ["a crowd", () => runWith(views.cards, { nodes: 30 }), []],
  ["copies", () => runWith(views.checked, faulty({ duplication: 1 })), []],
  ["a crashed receiver", () => runWith(views.checked, { faults: [crash("B", { atMs: 1 })] }), []],
  [
    "a patient client",
    () => runWith(views.checked, { patienceMs: 30, faults: [drop("ANN", "A", { nth: 1 })] }),
    [],
  ],
  ["a refusal", () => runWith(views.checked, { workload: requests("ADD", "READ", "ASK?") }, refuses), []],
  [
    "a refusal in the author's words",
    () => runWith(views.checked, { workload: requests("READ") }, refuses).drawn({ label: () => "NO" }),
    [],
  ],
  ["a moving cut", () => runWith(views.checked, { faults: movingCut }), []],
  [
    "a one-way cut",
    () => runWith(views.checked, { faults: [partition({ from: ["A"], to: ["B"] }, { atMs: 1 })] }),
    [],
  ],
  ["a redirected client", () => runWith(views.emptied, {}, redirects), []],
  [
    "a protocol's own client",
    () => runWith(views.checked, { workload: undefined }, asksB).drawn({ clients: ["C"] }),
    [],
  ],
  [
    "many clients",
    () => runWith(views.checked, { nodes: 12, workload: crowd }, { onRequest: (n) => [n] }),
    [],
  ],
  ["a wrong answer", staleRead, []],
  ["cut links", () => cutting(3), ["CUT"]],
  ["many cut links", () => cutting(8), ["CUT"]],
  ["a game of one move", () => gameWith({ moves: 1, when: () => false, missed: () => "NO" }), ["Z @7ms"]],
  [
    "an endless game",
    () => gameWith({ moves: 2, atEnd: () => false }, { until: { timeMs: 300 } }, ticks),
    ["Next", "Z"],
  ],
  ["an endless win", () => gameWith({ atEnd: () => true }, { until: { timeMs: 300 } }, ticks), []],
  ["a long delay", () => gameWith({ when: () => false }), ["Delay COPY from A to B @0ms"]],
  ["a violation", () => runWith(views.checked, {}, isUntouched), []],
  ["an averted violation", () => runWith(views.checked, {}, isUntouched), ["Cut A off @0ms"]],
  ["a game", () => game, ["Lose COPY from A to B", "Crash C @received COPY from A to C"]],
  ["a lost game", () => game, ["Next", "Cut the link", "Repair the link between A and B", "Z"]],
  ["a game without a limit", () => gameWith({ when: () => false }), ["Crash A"]],
  ["a game on one link", () => gameWith({ faults: { lose: true, between: ["A", "B"] } }), ["Z"]],
  ["a game with cuts", () => gameWith({ when: () => false }), ["SLOW", "CUT", "OFF"]],
  ["a won game", () => gameWith({ won: () => "" }, {}, isUntouched), ["Z"]],
  ["a game that is won in the end", () => gameWith({ atEnd: () => true, won: () => "" }), ["Z"]],
  ["a game without faults", () => gameWith({ when: () => false }, strict({})), []],
  [
    "a game without restarts",
    () => gameWith({ when: () => false }, strict({ failures: crashStop({ f: 1 }) })),
    ["Crash A"],
  ],
  ["a game that throws", () => gameWith({ when: () => false }, {}, throws), ["Crash A", "UP"]],
];

const notation = [
  "Back",
  "Crash A @sent COPY from A to B @nth 2",
  "Next",
  "Next",
  "Crash B @7ms",
  "Lose COPY from A to B @7ms",
  "Keep running",
];

const textsOf = (mark) => (typeof mark === "string" ? [mark] : mark.children.flatMap(textsOf));

function wordsOf(english, script, translation: Translation | undefined) {
  const position = positionOf(wordedIn(wordingFor(translation), english.original), english.turns, english);
  const { staging, story, execution } = position;
  const moments = story.steps.map((step) => momentAt(staging, step, { since: 0, subject: step.subject }));
  const floors = [
    floorOf(staging, { width: 760, height: 420, isUpright: false, magnification: 1 }),
    floorOf(staging, { width: 340, height: 260, isUpright: true, magnification: 1 }),
    floorOf(staging, { width: 760, height: 420, isUpright: false, magnification: 1 }, "space-time"),
  ];
  const offers = [...story.steps.flatMap((_, place) => offersAt(position, place)), waitingIn(position)];
  const sideBySide = sharedStory(
    ["L", "R"].map((name) => ({ name, staging, story })),
    null,
  );
  const steps = [...story.steps, ...storyOf(position.original).steps, ...sideBySide.steps];
  return {
    sentences: [
      ...steps.flatMap(({ words, stress }) => [words(), stress?.isUntranslated ? null : stress?.text]),
      ...steps.map(({ changes }) => changes && inOneLanguage(changes)),
      ...execution.events.map((_, event) => eventWords(staging, [event])),
      eventWords(focusedOn({ event: 1 }, staging), [1]),
      ...moments.flatMap((moment) => [
        momentWords(staging, moment),
        ...moment.members.map(({ speech }) => speech?.text),
        ...floors[0].front(moment).targets.map(({ thing }) => targetWords(staging, moment, thing)),
      ]),
      ...offers.flatMap((offer) => [offer?.label, offer?.reason]),
      ...describeMoves(script, staging, position.turns),
      ...(script.length > 0 && english.original.execution.appearance?.goal
        ? describeMoves(notation, staging)
        : []),
    ].map((text) => text ?? ""),
    drawings: floors.flatMap((floor) =>
      moments.map((moment) => [floor.back(moment), floor.front(moment).marks].flatMap(textsOf)),
    ),
  };
}

/**
 * Each scene has a function for its words in a language. `sentences` has the same places in all languages. Each of the
 * `drawings` is a list of labels, whose number depends on their widths.
 */
export const wordedScenes = plays.map(([name, run, script]) => {
  let english;
  const wordsIn = (translation) =>
    wordsOf((english ??= play(run(), ...script).position), script, translation);
  return { name, wordsIn };
});

/** A game in which a page can refuse a move. */
export const gameExecution = () => executionOf(gameWith({ when: () => false }, strict({})));
