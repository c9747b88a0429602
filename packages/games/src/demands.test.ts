import { defineProtocol, drop, effects, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { judgeScene } from "./index.ts";

const { send, setTimer } = effects();

/** A leads and greets B. After 100 ms, B decides whether it leads too. */
function elect(leads, options = {}) {
  const pair = defineProtocol({
    name: "pair",
    init: ({ self }) =>
      self === "A"
        ? [{ isLeader: true }, send("B", { type: "Alive" })]
        : [{ isLeader: false, hasHeard: false }, setTimer("look", { afterMs: 100 })],
    onMessage: { Alive: (state) => [{ ...state, hasHeard: true }] },
    onTimer: { look: (state) => [{ ...state, isLeader: leads(state.hasHeard) }] },
    always: { "one leader": (nodes) => nodes.filter(({ state }) => state.isLeader).length <= 1 },
  });
  return simulate(pair, { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }), ...options });
}

const judge = (scene, settings) =>
  judgeScene(scene, { spend() {}, describeAnswer: () => ({ numbers: [], ...settings }) });

const checks = { "A leads": ({ A }) => A.isLeader };
const always = () => true;
const afterSilence = (hasHeard) => !hasHeard;

test("a violated property fails an answer, although no check asks for it", () => {
  const { baseline } = judge(elect(afterSilence).drawn({ checks }), { isSolution: true });
  expect(baseline.violates).toEqual([]);
  const { findings } = judge(elect(always).drawn({ checks }), { baseline });
  expect(findings).toMatchObject([{ passes: false, says: expect.stringContaining("one leader") }]);
});

test("unless the solution violates it too", () => {
  const cases = { Silence: elect(afterSilence, { faults: [drop("A", "B", { nth: 1 })] }) };
  const { passes, baseline } = judge(elect(afterSilence).drawn({ checks, cases }), { isSolution: true });
  expect({ passes, violates: baseline.violates }).toEqual({ passes: true, violates: ["one leader"] });
  expect(judge(elect(always).drawn({ checks }), { baseline }).passes).toBe(true);
});

test("a case with `attack: false` faces no move", () => {
  const picture = {
    goal: { text: "Make B lead.", moves: 1, faults: { lose: true } },
    checks: { "B follows": ({ B }) => !B.isLeader },
  };
  const withCase = (run) => elect(() => false).drawn({ ...picture, cases: { Eager: run } });
  expect(judge(withCase(elect(afterSilence))).passes).toBe(false);
  expect(judge(withCase(elect(afterSilence).drawn({ attack: false }))).passes).toBe(true);
});
