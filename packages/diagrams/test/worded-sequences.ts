/** Sequence diagrams that use all their messages, in the form of `wordedScenes`. */
import {
  asynchronous,
  constant,
  crash,
  crashRecovery,
  defineProtocol,
  delay,
  drop,
  effects,
  executionOf,
  isolate,
  links,
  pause,
  restart,
  scripted,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import {
  floorOf,
  focusedOn,
  momentAt,
  momentWords,
  stagingOf,
  storyOf,
  wordedIn,
  wordingFor,
} from "../src/scene.ts";

const { reply, send, setTimer } = effects();

function runWith(handlers, options = {}, faults = {}) {
  const protocol = defineProtocol({
    name: "P",
    init: () => [0],
    onMessage: { X: (n) => [n + 1], Y: (n) => [n + 1] },
    onTimer: {},
    view: () => ({}),
    ...handlers,
  });
  const model = systemModel({
    timing: asynchronous(),
    links: links({ latency: constant({ ms: 10 }), ...faults }),
    failures: crashRecovery({ f: 1 }),
  });
  return simulate(protocol, { nodes: 2, model, ...options });
}

const startsWith = (...first) => ({ init: ({ self }) => [0, ...(self === "A" ? first : [])] });
const x = send("B", { type: "X" });
const y = send("B", { type: "Y" });
const timers = {
  ...startsWith(x, setTimer("TIMEOUT", { afterMs: 30 })),
  onTimer: { TIMEOUT: (n) => [n, y, setTimer("TICK", { afterMs: 60_000 })], TICK: (n) => [n, x] },
};
const calls = {
  ...startsWith(x),
  onMessage: { X: (n) => [n, send("A", { type: "Y" })], Y: (n) => [n + 1, ...(n < 12 ? [x] : [])] },
};
const beats = {
  ...startsWith(setTimer("TICK", { afterMs: 20 })),
  onTimer: { TICK: (n) => [n + 1, x, ...(n < 12 ? [setTimer("TICK", { afterMs: 20 })] : [])] },
};
const outages = [
  crash("B", { atMs: 20 }),
  restart("B", { atMs: 30 }),
  pause("B", { atMs: 40, forMs: 5 }),
  isolate("B", { atMs: 50, forMs: 5 }),
];
const silence = {
  workload: scripted([{ client: "ANN", atMs: 5, at: "A", operation: { f: "ADD" } }]),
  patienceMs: 30,
  faults: [drop("ANN", "A", { nth: 1 })],
};
const late = [delay("A", "B", { nth: 1, forMs: 500 })];

/** The name of a diagram, its run, and whether a check fails at its last event. */
const sequences = [
  ["timers", () => runWith(timers)],
  ["repeated calls", () => runWith(calls)],
  ["repeated messages", () => runWith(beats)],
  ["outages", () => runWith(beats, { faults: outages, until: { timeMs: 90 } })],
  ["a lost request", () => runWith({ onRequest: (n, { id }) => [n, reply(id, null)] }, silence, { loss: 0 })],
  ["an overtaken message", () => runWith(timers, { faults: late, until: { timeMs: 900 } })],
  ["a message on its way", () => runWith(timers, { faults: late, until: { timeMs: 100 } })],
  ["a copy", () => runWith(startsWith(x), {}, { duplication: 1 })],
  ["a damaged message", () => runWith(startsWith(x), {}, { corruption: 1 })],
  ["a failure at a timer", () => runWith(beats, { until: { timeMs: 25 } }), true],
  ["a failure", () => runWith(startsWith(x)), true],
];

const textsOf = (mark) => (typeof mark === "string" ? [mark] : mark.children.flatMap(textsOf));

function wordsOf(execution, fails, isSequence, translation) {
  const whole = wordedIn(wordingFor(translation), stagingOf(execution));
  const staging = fails ? focusedOn({ event: execution.events.length - 1 }, whole) : whole;
  const moment = momentAt(staging, storyOf(staging).steps.at(-1), { since: 0, subject: null });
  const floor = floorOf(staging, { width: 760, height: 420, isUpright: false, magnification: 1, isSequence });
  return {
    sentences: [floor.words?.({ ...moment, future: "shown" }) ?? momentWords(staging, moment)],
    drawings: [[floor.back(moment), floor.front(moment).marks].flatMap(textsOf)],
  };
}

function worded(name, run, fails, isSequence) {
  let execution;
  return {
    name,
    wordsIn: (translation) => wordsOf((execution ??= executionOf(run())), fails, isSequence, translation),
  };
}

export const wordedSequences = [
  ...sequences.map(([name, run, fails]) => worded(`a sequence with ${name}`, run, fails, true)),
  worded(
    "a failure that has no sequence",
    () => runWith({}, { faults: [crash("B", { atMs: 5 }), isolate("A", { atMs: 1 })] }),
    true,
    false,
  ),
];
