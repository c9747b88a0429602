import {
  defineProtocol,
  effects,
  executionOf,
  Mistake,
  optionsOf,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { isNoRegister, leaderRun, registerRun } from "./fixtures/failing-runs.ts";
import { shrink } from "./shrink.ts";

const model = systemModel({ timing: synchronous({ deltaMs: 10 }) });
type Note = { readonly type: "Note" };
const { send } = effects<Note>();

/** The first node sends a message to the second one. Without a second node it throws an error, as bad code would. */
const telling = defineProtocol<number, Note>({
  name: "telling",
  init: ({ self, peers, cluster }) =>
    self === cluster[0] ? [peers[0]!.length, send(peers[0]!, { type: "Note" })] : [0],
  onMessage: { Note: () => [7] },
  onTimer: {},
  always: { "nobody hears": (nodes) => nodes.every(({ state }) => state < 7) },
});

describe("Z10 mistakes", () => {
  it.each<[string, () => unknown, string]>([
    [
      "a run without a violation",
      () => shrink(simulate({ ...telling, always: {} }, { nodes: 2, model })),
      "shrink was given a run that violates no property: give a run that does, or a predicate that says what is wrong with it.",
    ],
    [
      "a predicate that is false",
      () => shrink(registerRun(1), isNoRegister),
      "shrink was given a run for which the predicate is false: give a run that fails, or another predicate.",
    ],
    [
      "a predicate that returns nothing",
      () => shrink(registerRun(1), (() => {}) as never),
      "shrink's predicate returned undefined: return true for a run that fails, false for others.",
    ],
    [
      "a misspelled option",
      () => shrink(leaderRun(1), null, { limits: 3 } as never),
      'shrink has no "limits": did you mean "limit"? Use one of limit, onProgress, claims, keep.',
    ],
    [
      "no replay at all",
      () => shrink(leaderRun(1), null, { limit: 0 }),
      "shrink({ limit }) is 0: give a finite number, at least 1.",
    ],
  ])("%s", (_, act, sentence) => {
    expect(act).toThrowError(new Mistake(sentence));
  });

  it("an execution or nothing instead of a run", () => {
    for (const given of [executionOf(simulate(telling, { nodes: 2, model })), undefined] as never[]) {
      expect(() => shrink(given)).toThrowError("shrink needs a run: give the result of simulate.");
      expect(() => optionsOf(given)).toThrowError("Only a run has options to repeat");
    }
  });

  it("an impure handler is detected, because the run does not fail again", () => {
    let calls = 0;
    const impure = { ...telling, onMessage: { Note: () => [calls++ === 0 ? 7 : 0] as const } };
    expect(() => shrink(simulate(impure, { nodes: 2, model }))).toThrowError(
      "shrink replayed the run and it did not fail again: a handler is not pure",
    );
  });
});

describe("Z11 an error during a replay", () => {
  it("in a handler means that this replay is not a smaller run", () => {
    const { run, complete } = shrink(simulate(telling, { nodes: 5, model, seed: 9 }));
    expect([run.nodes, run.options.seed, complete]).toEqual([["A", "B"], 1, true]);
  });

  it("in the meter ends the search", () => {
    let left = 400;
    const meter = {
      spend(events: number) {
        left -= events;
        if (left < 0) throw new Error("The budget is used up.");
      },
    };
    expect(() => shrink(leaderRun(1), null, {}, meter)).toThrowError("The budget is used up.");
  });
});
