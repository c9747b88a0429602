import { expect, test } from "vitest";
import {
  type Caption,
  defineProtocol,
  effects,
  executionOf,
  fromJsonLines,
  guided,
  readExecution,
  replay,
  simulate,
  synchronous,
  systemModel,
  toJsonLines,
} from "../index.ts";
import { packExecution } from "../trace/packed/packed-execution.ts";

const { send } = effects<{ type: "Ball" }, never>();
const rally = defineProtocol<number, { type: "Ball" }, never>({
  name: "rally",
  init: ({ self }) => (self === "A" ? [0, send("B", { type: "Ball" })] : [0]),
  onMessage: { Ball: (hits, ball, { from }) => [hits + 1, send(from, ball)] },
  onTimer: {},
});
const model = systemModel({ timing: synchronous({ deltaMs: 10 }) });
const run = simulate(rally, { nodes: 2, model, until: { events: 8 } });
const hit: Caption<number> = {
  text: ({ node, from, before, states, sent }) => `${from} ${node} ${before} ${states[node]} ${sent[0]!.to}`,
  when: ({ message }) => message?.type === "Ball",
};
const end: Caption<number> = { text: "The end", when: ({ isLast }) => isLast };

test("each caption takes the first matching event after the previous one, in a run or an execution", () => {
  for (const { captions } of [guided(run, [hit, hit, end]), guided(executionOf(run), [hit, hit, end])])
    expect(captions).toEqual([
      { text: "A B 0 1 A", event: 2 },
      { text: "B A 0 1 B", event: 3 },
      { text: "The end", event: 7 },
    ]);
});

test("a caption that finds nothing or throws does not disturb the others", () => {
  const broken = () => {
    throw new Error("no log");
  };
  const early: Caption<number> = { text: "c", when: ({ states }) => states["B"] === undefined };
  expect(
    guided(run, [{ text: "a", when: () => false }, { text: "b", when: broken }, early]).captions,
  ).toEqual([
    { text: "a", event: null },
    { text: "b", event: null, error: "Error: no log" },
    { text: "c", event: 0 },
  ]);
});

test("captions change neither the run nor its fingerprint, and a changed run does not inherit them", () => {
  const told = guided(run, [hit]);
  expect(told.fingerprint).toBe(run.fingerprint);
  expect([run.captions, replay(told, { seed: 2 }).captions]).toEqual([[], []]);
});

test("captions are stored with an execution, and refer only to its events", () => {
  const execution = executionOf(guided(run, [hit, end]), { limit: 5 });
  expect(execution.captions!.map(({ event }) => event)).toEqual([2, null]);
  expect(readExecution(packExecution(execution))).toEqual(execution);
  expect(fromJsonLines(toJsonLines(execution))).toEqual(execution);
  expect(readExecution({ ...execution, captions: [{ text: "", event: 5 }] })).toBeNull();
});

test.each([
  [run, hit, "a list of captions"],
  [run, [hit, null], "Caption 2 needs a text and a condition"],
  [run, [{ txt: "" }], 'did you mean "text"'],
  [{}, [], "needs a run first"],
])("a mistake in the arguments is explained: %#", (subject, captions, words) => {
  expect(() => guided(subject as never, captions as never)).toThrow(words);
});
