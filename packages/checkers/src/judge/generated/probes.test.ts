import { crash, crashStop, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { judging, verbs } from "../judge.ts";

const judgeWith = (settings) =>
  judging({ ...verbs, meter: { spend() {}, describeAnswer: () => ({ numbers: [], ...settings }) } });

function judgeMajority(majority, settings) {
  const { judge, overInputs } = judgeWith(settings);
  return judge({
    "it is a function": () => true,
    "it is more than half": () =>
      overInputs(majority, (pick) => {
        const nodes = pick.integer(1, 1000);
        return { args: [nodes], check: (size) => 2 * size > nodes || "Too few." };
      }),
  });
}

const codesOf = ({ findings }) => findings.map(({ code }) => code);

test("the failing inputs of wrong answers distinguish them", () => {
  const wrong = [(nodes) => Math.ceil(nodes / 2), (nodes) => Math.min(nodes, 2)];
  const probes = wrong.flatMap((one) => judgeMajority(one, { listsProbes: true }).probes);
  expect(probes.map(({ check }) => check)).toEqual(["check 2", "check 2"]);
  const replay = (answer) => codesOf(judgeMajority(answer, { probes }));
  expect(replay((nodes) => (nodes + 1) >> 1)).toEqual(["fails", "fails"]);
  expect(replay((nodes) => (nodes > 1 ? 2 : 1))).toEqual([null, "fails"]);
  expect(replay((nodes) => nodes.missing.field)).toEqual(["throws", "throws"]);
});

test("a reader's judgment has no probes, and a probe that fits no call does no harm", () => {
  expect(judgeMajority(() => 0, {})).not.toHaveProperty("probes");
  const probes = [{ check: "gone", data: 1 }, { check: "check 2", data: null }, { check: "check 2" }];
  expect(codesOf(judgeMajority(() => 0, { probes }))).toEqual([null, null, null]);
});

test("the faults that refute an answer are replayed against another", () => {
  function judgeBackups(backups, settings) {
    const { judge, overFaults } = judgeWith(settings);
    const idle = { name: "idle", init: () => [{}], onMessage: {}, onTimer: {} };
    const model = steady({ latencyMs: 10, loss: 0, failures: crashStop({ f: 1 }) });
    return judge({
      "it survives a crash": () =>
        overFaults({
          kinds: { crash: ({ atMs }) => crash("A", { atMs }) },
          withinMs: 100,
          longestMs: 100,
          longestSeries: 1,
          run: ({ faults }) => simulate(idle, { nodes: 2, model, faults: faults.slice(0, 1) }),
          check: (_, { faults }) => faults.length === 0 || backups > 0 || "All is lost.",
        }),
    });
  }
  const probes = JSON.parse(JSON.stringify(judgeBackups(0, { listsProbes: true }).probes));
  expect([0, 1].flatMap((backups) => codesOf(judgeBackups(backups, { probes })))).toEqual(["fails", null]);
});
