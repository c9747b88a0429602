import {
  defineProtocol,
  crash,
  crashStop,
  effects,
  executionOf,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { endOf, timerEnds } from "@lightcone/simulation/parts";

const { setTimer, cancelTimer } = effects<never, "done" | "deadline">();

function runOf({ cancels, timeMs }: { cancels: boolean; timeMs: number }, faults = []) {
  const waiting = defineProtocol<null, never, "done" | "deadline">({
    name: "waiting",
    init: () => [null, setTimer("done", { afterMs: 10 }), setTimer("deadline", { afterMs: 900 })],
    onMessage: {},
    onTimer: { done: () => (cancels ? [null, cancelTimer("deadline")] : [null]), deadline: () => [null] },
  });
  const model = systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) });
  return executionOf(simulate(waiting, { nodes: 1, model, faults, until: { timeMs } }));
}

it.each([
  { cancels: true, timeMs: 2_000, endMs: 10, outcome: "canceled" },
  { cancels: true, timeMs: 500, endMs: 500, outcome: "canceled" },
  { cancels: false, timeMs: 2_000, endMs: 900, outcome: "fired" },
  { cancels: false, timeMs: 500, endMs: 500, outcome: "pending" },
])("a run of up to $timeMs ms with a $outcome deadline is drawn up to $endMs ms", (example) => {
  const execution = runOf(example);
  expect(endOf(execution)).toBe(example.endMs * 1_000);
  expect(timerEnds(execution)[1]!.outcome).toBe(example.outcome);
});

it("a timer that a crash has cleared does not stretch the picture", () => {
  expect(endOf(runOf({ cancels: false, timeMs: 2_000 }, [crash("A", { atMs: 30 })]))).toBe(30_000);
});
