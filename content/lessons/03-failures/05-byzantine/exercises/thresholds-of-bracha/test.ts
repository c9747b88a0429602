import { fails, judge, overInputs, overSeeds } from "lightcone/checkers/judge";
import {
  anyScript,
  bracha,
  brachaBroadcast,
  speaker,
  twoFaced,
} from "lightcone/protocols/reliable-broadcast";
import { simulate, type NodeView } from "lightcone/simulation";

type _Nodes = readonly NodeView<bracha.State>[];
const _rules = { ...bracha.brachaRules, echoes: enough, readiesToJoin: some, readiesToDeliver: many };
const _until = { timeMs: 24 * 3_600_000 };

/** The broadcast, with a property for the purpose of each threshold. */
const _broadcast = (f: number): ReturnType<typeof brachaBroadcast> => {
  const sound = brachaBroadcast({ f }, _rules);
  return {
    ...sound,
    view: ({ echoed, ready, readies, delivered }, { self }) => ({
      echoed,
      "Ready from": (ready === null ? [] : (readies[ready] ?? [])).filter((from) => from !== self),
      "ready for": ready,
      delivered: { decided: delivered },
    }),
    always: {
      "no two correct nodes are ready for different values": (nodes: _Nodes) =>
        new Set(nodes.flatMap(({ state }) => state.ready ?? [])).size <= 1,
      "no node delivers before f + 1 correct nodes are ready": (nodes: _Nodes) =>
        nodes.every(({ state }) => state.delivered === null) ||
        nodes.filter(({ state }) => state.ready !== null).length > f,
      ...sound.always,
    },
    explain: {
      ...sound.explain,
      "no two correct nodes are ready for different values"(nodes, { node, state }) {
        const other = nodes.find((one) => one.id !== node && one.state.ready !== null)!;
        const echoes = state.echoes[state.ready!]?.length ?? 0;
        const readies = state.readies[state.ready!]!.length - 1;
        return `${other.id} is ready for the value ${other.state.ready}, but ${node} becomes ready for ${state.ready}, after ${echoes} Echo and ${readies} Ready messages for it. Correct nodes must not split like this.`;
      },
      "no node delivers before f + 1 correct nodes are ready"(nodes, { node, state }) {
        const ready = nodes.filter((one) => one.state.ready !== null).length;
        return `${node} delivers ${state.delivered} with only ${ready} of the ${nodes.length} correct nodes ready, too few to be sure that the others will follow.`;
      },
    },
  };
};

/** One traitor among four nodes, which sends random messages. In half of the runs, it is the sender. */
const _anyTraitor = (seed: number) => {
  const traitor = seed % 2 === 0 ? "A" : "D";
  const honest = ["A", "B", "C", "D"].filter((node) => node !== traitor);
  return { byzantine: { [traitor]: speaker(anyScript(seed, honest, [1, 7])) } };
};

/** Two traitors among seven nodes, including the sender. They tell different nodes different values. */
const _twoStories = speaker(twoFaced({ 1: ["C", "D"], 2: ["E", "F", "G"] }));

const _thresholds = (n: number, f: number) => ({ enough: enough(n, f), some: some(f), many: many(f) });

/** Large clusters are too slow to simulate, so this counts what the traitors could do in one. */
function _flawOf(n: number, f: number, thresholds: ReturnType<typeof _thresholds>) {
  const echoes = Math.ceil(thresholds.enough);
  const toJoin = Math.ceil(thresholds.some);
  const toDeliver = Math.ceil(thresholds.many);
  if (!(Math.max(echoes, toDeliver) <= n - f))
    return fails(`If the traitors stay silent, only ${n - f} nodes speak, and nobody delivers.`, {
      reason: "silence",
    });
  if (2 * echoes - n <= f)
    return fails("Two values can both get enough echoes, because each traitor may echo both.", {
      reason: "split",
    });
  if (!(toJoin > f)) return fails("The traitors alone can make a correct node ready.", { reason: "lure" });
  return (
    toDeliver - f >= toJoin ||
    fails("A node can deliver while too few correct nodes are ready to make the others follow.", {
      reason: "alone",
    })
  );
}

const _workFor = (least: number, most: number, count: number) =>
  overInputs(
    _thresholds,
    (pick) => {
      const f = pick.integer(least, most);
      const n = 3 * f + 1;
      return {
        args: [n, f],
        story: `For f = ${f} and n = ${n}, enough is ${enough(n, f)}, some is ${some(f)}, and many is ${many(f)}.`,
        check: (thresholds) => _flawOf(n, f, thresholds),
      };
    },
    { count },
  );

judge({
  "a silent node does not prevent the others from delivering": () =>
    simulate(_broadcast(1), { nodes: 4, model: noClocks(1), until: _until, byzantine: { D: speaker([]) } }),

  "a single liar does not make other nodes ready": () => {
    const says = ["A", "B", "C"].map((to) => ({ to, message: { type: "Ready", value: 2 } as const }));
    const run = simulate(_broadcast(1), { nodes: 4, model: noClocks(1), byzantine: { D: speaker(says) } });
    return (
      run.worldAt(run.trace.length - 1).nodes.every(({ state }) => state?.ready !== 2) ||
      "The traitor D alone says that it is ready for a made-up value, and a correct node joins it."
    );
  },

  "all correct nodes of 4 deliver the same value or none does, in 150 runs with one traitor": () =>
    overSeeds(
      _broadcast(1),
      { nodes: 4, model: noClocks(1), until: _until },
      { count: 150, vary: _anyTraitor },
    ),

  "all correct nodes of 7 deliver the same value or none does, in 10 runs with two traitors": () =>
    overSeeds(
      _broadcast(2),
      { nodes: 7, model: noClocks(2), until: _until, byzantine: { A: _twoStories, B: _twoStories } },
      { count: 10 },
    ),
  "the thresholds also work for up to 100 traitors among 3f + 1 nodes": () => _workFor(1, 100, 200),
  "they work without any traitor, and for thousands of them": () => _workFor(0, 20_000, 30),
});
