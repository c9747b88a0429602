import { expect, test } from "vitest";
import {
  asynchronous,
  crash,
  crashStop,
  defineProtocol,
  effects,
  executionOf,
  fork,
  readExecution,
  scripted,
  simulate,
  systemModel,
} from "../index.ts";

const { reply } = effects();
const echo = defineProtocol({
  name: "echo",
  init: () => [0],
  onRequest: (count, { id }) => [count + 1, reply(id, count + 1)],
  onMessage: {},
  onTimer: {},
});
const run = simulate(echo, {
  nodes: 2,
  model: systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) }),
  workload: scripted([1, 500].map((atMs) => ({ client: "Ann", atMs, at: "A", operation: { f: "add" } }))),
});
const appearanceOf = (options) => executionOf(run.drawn(options)).appearance;

test("the narrator and the goal also see the runs that a reader makes", () => {
  const scene = run.drawn({
    narrate: ({ kind, down }) => kind === "crash" && `${down.join()} is gone.`,
    goal: {
      text: "Crash one.",
      when: ({ down }) => down.length > 0,
      won: ({ history }) => `After ${history.length} events.`,
    },
  });
  expect(executionOf(scene).appearance).toMatchObject({ narration: [], goal: { text: "Crash one." } });
  expect(executionOf(scene).appearance.goal.reached).toBeUndefined();
  const execution = executionOf(fork(scene, { at: 0, edits: [crash("B", { atMs: 400 })] }));
  const event = execution.events.findIndex(({ kind }) => kind === "crash");
  expect(execution.appearance).toMatchObject({
    narration: [{ event, text: "B is gone." }],
    goal: { reached: { event, text: "After 2 events." } },
    allowed: { crash: true, restart: false, lose: false, delayMs: null },
  });
  expect(readExecution(JSON.parse(JSON.stringify(execution)))).toEqual(execution);
});

test("the answer that a verdict rejects reaches a plain goal, and no other does", () => {
  const check = (history) => ({ kind: "illegal", evidence: { blocking: history.at(-1) } });
  const { wrongAnswer, goal } = appearanceOf({ check, goal: "Get a wrong answer." });
  expect([wrongAnswer, goal.reached.event]).toEqual([run.metrics.events - 1, run.metrics.events - 1]);
  expect(appearanceOf({ check: () => ({ kind: "ok" }), goal: "Get one." }).goal).toEqual({
    text: "Get one.",
  });
});

test("the label of a reply knows what was asked", () =>
  expect(
    appearanceOf({
      label: ({ type, result }, { operation }) =>
        type === "Reply" ? `${operation.f}: ${result}` : undefined,
    }).labels,
  ).toEqual([null, "add: 1", null, "add: 2"]));

test.each([
  [{ moves: { a: { kill: "A" } } }, /moves\["a"\] is .*one of client, crash/],
  [{ moves: { a: { delay: "Ack" } } }, /forMs is missing/],
  [{ moves: { a: [] } }, /moves\["a"\]/],
  [{ goal: { text: "x", move: 3 } }, /has no "move"/],
  [{ game: "false" }, /game is "false": give true or false/],
  [{ as: "log" }, /"cards" or "logs"/],
])("drawn refuses %j", (options, message) => expect(() => run.drawn(options)).toThrow(message));

test.each([
  [{ narrate: () => 5 }, /without “narrate”.*a string/],
  [{ goal: { text: "x", when: ({ state }) => state.a.b } }, /without “goal”. It throws TypeError/],
  [{ check: () => true }, /without “check”. Return a verdict/],
  [{ clients: ["Z"] }, /no node "Z"/],
])("a scene says what is wrong with the option %#", (options, message) =>
  expect(appearanceOf(options).mistakes).toEqual([expect.stringMatching(message)]),
);

test("an appearance that names a missing event is not read", () => {
  const execution = executionOf(run);
  expect(readExecution({ ...execution, appearance: { narration: [{ event: 99, text: "" }] } })).toBeNull();
});

test("a run with too many captions keeps its last one", () => {
  const requests = Array.from({ length: 800 }, (_, atMs) => ({ client: "Ann", atMs, at: "A", operation: 1 }));
  const long = simulate(echo, { nodes: 1, model: run.options.model, workload: scripted(requests) });
  const told = long.drawn({ narrate: ({ isLast }) => (isLast ? "The end." : "More.") });
  const { narration } = executionOf(told, { limit: 100_000 }).appearance;
  expect([narration.length, narration.at(-1).text]).toEqual([2_000, "The end."]);
});
