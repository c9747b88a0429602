import { describe, expect, it, vi } from "vitest";
import {
  asynchronous,
  crash,
  crashRecovery,
  defineProtocol,
  effects,
  executionOf,
  readExecution,
  replay,
  restart,
  runOf,
  simulate,
  sweep,
  systemModel,
} from "../index.ts";
import { noExceptions } from "../engine/exception.ts";
import { capturePrints, describePrints, isSameException, printsOf } from "../parts.ts";

type Ball = { type: "Ball"; hops: number };
const { send } = effects<Ball>();
const model = systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }) });
const options = { nodes: 2, model, seed: 7, until: { events: 12, timeMs: 1e9 } };

const rally = (onHop: (hops: number) => void) =>
  defineProtocol<number, Ball>({
    name: "rally",
    init: ({ self }) => (self === "A" ? [0, send("B", { type: "Ball", hops: 1 })] : [0]),
    onMessage: {
      Ball(_, { hops }, { from }) {
        onHop(hops);
        return [hops, send(from, { type: "Ball", hops: hops + 1 })];
      },
    },
    onTimer: {},
  });
const raise = (error: unknown = new Error("bad")): never => {
  throw error;
};
function caught(work: () => unknown): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  throw new Error("Nothing was thrown.");
}

describe("an exception in a handler", () => {
  it.each([Object.freeze(new RangeError("bad")), "bad", null])(
    "is still thrown, and leads to its run: %s",
    (error) => {
      const protocol = rally((hops) => hops === 3 && raise(error));
      expect(caught(() => simulate(protocol, { ...options, trace: false }))).toBe(error);
      const run = runOf(error)!;
      expect(run.exception).toMatchObject({
        seed: 7,
        node: "B",
        handler: "onMessage.Ball",
        event: 4,
        state: 1,
        message: { hops: 3 },
      });
      expect(run.violations).toEqual([{ property: noExceptions, event: 4 }]);
      expect(readExecution(executionOf(run)).events).toHaveLength(5);
      expect(replay(run).fingerprint).toBe(run.fingerprint);
    },
  );

  it.each([
    ["init", { init: () => raise() }],
    ["durable", { durable: () => raise(), onRestart: () => [0] }],
    ["onRestart", { durable: () => 0, onRestart: () => raise() }],
    ["a property", { always: { up: (nodes: { up: boolean }[]) => nodes[0]!.up || raise() } }],
    ["init", { init: () => [0, send("Z", { type: "Ball", hops: 1 })] }],
  ])("names %s, whose event is the last", (handler, parts) => {
    const faults = [crash("A", { atMs: 1 }), restart("A", { atMs: 2 })];
    const run = simulate({ ...rally(() => {}), ...parts } as never, {
      ...options,
      faults,
      onException: "stop",
    });
    expect(run.exception).toMatchObject({ handler, node: "A", event: run.trace.length - 1 });
  });

  it("is counted by a sweep that stops at exceptions", () => {
    const vary = (seed: number) => ({ until: { events: seed, timeMs: 1e9 } });
    const protocol = rally((hops) => hops === 3 && raise());
    const { failed } = sweep(protocol, { ...options, onException: "stop" }, { from: 1, count: 10, vary });
    expect(failed[noExceptions]).toEqual({ runs: 10, hits: 6, firstSeed: 5 });
  });

  it("is the same as another if only numbers and nodes differ", () => {
    const run = (text: string) =>
      runOf(
        caught(() =>
          simulate(
            rally(() => raise(new Error(text))),
            options,
          ),
        ),
      )!;
    expect(isSameException(run("A lacks 12"), run("B lacks 3"))).toBe(true);
    expect(isSameException(run("A lacks 12"), run("A repeats 12"))).toBe(false);
  });
});

describe("prints", () => {
  const talking = rally((hops) => console.log("hop", { hops }));

  it("belong to events, stay off the console, and leave the fingerprint alone", () => {
    const log = vi.spyOn(console, "log");
    const { value: run, prints } = capturePrints(() => {
      console.warn("outside");
      return simulate(talking, options);
    });
    expect(describePrints(prints)).toBe("warn: outside");
    expect(printsOf(run).lines).toHaveLength(10);
    expect(printsOf(run).lines[1]).toMatchObject({
      text: 'hop {"hops":2}',
      node: "A",
      event: 3,
      timeMs: run.worldAt(3).timeMs,
    });
    expect(run.fingerprint).toBe(
      simulate(
        rally(() => {}),
        options,
      ).fingerprint,
    );
    expect(console.log).toBe(log);
    expect(log).not.toHaveBeenCalled();
    log.mockRestore();
  });

  it("of a long run end at its violation", () => {
    const always = {
      short: (nodes: readonly { state: number }[]) => nodes.every(({ state }) => state < 500),
    };
    const until = { events: 1_002, timeMs: 1e9 };
    const { lines, omitted } = printsOf(
      capturePrints(() => simulate({ ...talking, always }, { ...options, until })).value,
    );
    expect([lines.length, omitted, lines.at(-1)!.text]).toEqual([200, 800, 'hop {"hops":500}']);
  });
});
