import { expect, it } from "vitest";
import {
  asynchronous,
  crash,
  crashRecovery,
  defineProtocol,
  effects,
  type Fault,
  pause,
  restart,
  simulate,
  systemModel,
} from "../index.ts";

const { setTimer } = effects<never, "go">();
const model = systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }) });
const changing = (first: unknown, second: unknown) =>
  defineProtocol<unknown, never, "go">({
    name: "changing",
    init: () => [first, setTimer("go", { afterMs: 5 })],
    onMessage: {},
    onTimer: { go: () => [second] },
  });

const falsy = [null, false, 0, -0, ""];

it.each(falsy)("properties see every step from the state %o", (first) => {
  for (const second of falsy.filter((other) => !Object.is(other, first))) {
    const protocol = defineProtocol({
      ...changing(first, second),
      onStep: { step: (before, _, after) => Object.is(before, after) },
      monitors: {
        memory: {
          init: first,
          step: (_, __, [node]) => node!.state,
          holds: (seen) => Object.is(seen, first),
        },
      },
      always: { state: ([node]) => Object.is(node!.state, first) },
    });
    expect(simulate(protocol, { nodes: 1, model }).violations).toEqual(
      ["step", "memory", "state"].map((property) => ({ property, event: 1 })),
    );
  }
});

it.each<Fault[]>([
  [pause("B", { afterEvents: 1, forMs: 1 })],
  [crash("B", { afterEvents: 1 }), restart("B", { atMs: 1 })],
])("onStep sees no state before the first one, even after an early $kind", (...faults) => {
  const protocol = { ...changing(1, 2), onStep: { "has a state": (before: unknown) => before === 1 } };
  expect(simulate(protocol, { nodes: 2, model, faults }).violations).toEqual([]);
});

it.each([
  [Object.assign([], { 1: 0 }), "a sparse array, with a hole at index 0"],
  [Object.assign([], { 1: 0, A: 1 }), "a sparse array, with a hole at index 0"],
  [Object.assign([0], { A: 1 }), 'an array with the named property "A"'],
])("P1 the array %o is refused", (votes, what) => {
  expect(() => simulate(changing(0, { votes }), { nodes: 1, model })).toThrow(`.votes is ${what}`);
});

it("a crash within a step counts toward the nodes that are down", () => {
  const faults: Fault[] = [crash("A", { atMs: 1 }), { kind: "cutShort", node: "B", inStep: 2, keeping: 0 }];
  expect(() => simulate(changing(0, 1), { nodes: 2, model, faults })).toThrow(
    "the crash of B is one too many",
  );
});
