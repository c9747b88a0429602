/** The cases for broadcast, consensus and commit. */
import {
  authenticatedByzantine,
  byzantine,
  inRounds,
  type RoundAlgorithm,
  synchronous,
  type SystemModel,
  systemModel,
} from "@lightcone/simulation";
import { abdInDoubt } from "../../src/abd/in-doubt.ts";
import { abd, readersAndWriters } from "../../src/abd/index.ts";
import { paxosCommit, twoPhaseCommit } from "../../src/atomic-commit/index.ts";
import { benOr } from "../../src/ben-or/index.ts";
import { anyDetector, chandraToueg } from "../../src/chandra-toueg/index.ts";
import * as dls from "../../src/dls/index.ts";
import { chainOf } from "../../src/dolev-strong/coalition.ts";
import { dolevStrong } from "../../src/dolev-strong/index.ts";
import { earlyStopping, floodSet, optFloodSet } from "../../src/flood-set/index.ts";
import { oralMessages } from "../../src/oral-messages/index.ts";
import * as paxos from "../../src/paxos/index.ts";
import * as broadcast from "../../src/reliable-broadcast/index.ts";
import type { Mutant } from "../../src/shared/mutant.ts";
import * as slow from "../../src/slow-nodes/index.ts";
import { abdMutants } from "../abd/mutants.ts";
import { paxosCommitMutants, twoPhaseMutants } from "../atomic-commit/mutants.ts";
import { benOrMutants } from "../ben-or/mutants.ts";
import { livenessMutants, safetyMutants } from "../chandra-toueg/mutants.ts";
import { algorithm1Mutants, algorithm2Mutants, algorithm3Mutants } from "../dls/mutants.ts";
import { dolevStrongMutants } from "../dolev-strong/mutants.ts";
import { earlyStoppingMutants, floodSetMutants, optFloodSetMutants } from "../flood-set/mutants.ts";
import { oralMessagesMutants } from "../oral-messages/mutants.ts";
import { mutants as paxosMutants } from "../paxos/mutants.ts";
import { brachaMutants } from "../reliable-broadcast/mutants.ts";
import { mutants as slowMutants } from "../slow-nodes/mutants.ts";
import { anyOrder, built, byName, type Case, type Cases, type Options, restarts, stops } from "./case.ts";

const lies = { failures: byzantine({ f: 1 }) };

const lockStep = (nodes: number, parts: Partial<SystemModel>, more: Partial<Options> = {}): Options => ({
  nodes,
  model: systemModel({ timing: synchronous({ deltaMs: 50 }), ...parts }),
  ...more,
});

/**
 * An algorithm in rounds. Neither reduction applies to lock-step rounds, so the algorithm and its mutants also run in
 * the setting `late`, where messages can miss their round.
 */
function inAndOutOfStep<Given, State, Content>(
  name: string,
  make: (given: Given) => object,
  given: NoInfer<Given>,
  mutants: Readonly<Record<string, Mutant<(given: NoInfer<Given>) => RoundAlgorithm<State, Content>>>>,
  inStep: Options,
  late: Pick<Case, "options" | "symmetry">,
): Record<string, Case> {
  const protocol = make(given);
  const properties = { always: (protocol as { always?: object }).always };
  const broken = built(mutants, (mutant) => ({
    protocol: { ...properties, ...inRounds(mutant.protocol(given), { roundMs: 100 }) },
  }));
  return {
    [name]: { protocol, options: inStep },
    [`${name}, late messages`]: { protocol, mutants: broken, ...late },
  };
}

const says = (...words: [round: number, content: unknown][]) => ({
  sends: words.map(([round, content]) => ({ type: "Round", round, content })),
});

export const agreement: Readonly<Record<string, Cases>> = {
  abd(size) {
    const options = anyOrder(3, 2, size > 0 ? {} : stops, {
      workload: readersAndWriters({ writers: 1, readers: size }),
      bounds: { timers: (_node, { name }) => name !== "patience" },
    });
    return {
      ABD: { protocol: abd({ writer: "A" }), options, mutants: abdMutants({ writer: "A" }) },
      "ABD in doubt": {
        protocol: abdInDoubt(() => "refuse"),
        options: anyOrder(3, 2, {}, { workload: readersAndWriters({ writers: 1, readers: 0 }) }),
      },
    };
  },
  "atomic-commit": (size) => ({
    "two-phase commit": {
      protocol: twoPhaseCommit(),
      options: anyOrder(["rm1", "rm2", "tm"], 1 + size, restarts),
      mutants: twoPhaseMutants(),
      symmetry: byName(["rm1", "rm2"]),
      asymmetric: ["the coordinator commits when the first one is prepared"],
    },
    "Paxos Commit": {
      protocol: paxosCommit(),
      options: anyOrder(["rm1", "a1", "a2", "a3"], 1),
      mutants: paxosCommitMutants(),
    },
  }),
  "ben-or"(size) {
    const given = { inputs: [0, 1, 1], f: 1 } as const;
    const within = (nodes: readonly { state: { phase: number } | null }[]) =>
      nodes.filter(({ state }) => (state?.phase ?? 1) > 1).length <= size &&
      nodes.every(({ state }) => (state?.phase ?? 1) <= 2);
    return {
      "Ben-Or": {
        protocol: benOr(given),
        options: anyOrder(3, 0, {}, { bounds: { within } }),
        mutants: benOrMutants(given),
        symmetry: byName(["B", "C"], "from"),
      },
    };
  },
  // The coordinator of a round follows from the order of the names.
  "chandra-toueg"(size) {
    const given = { inputs: ["x", "y"] };
    const upTo = (most: number) => ({
      bounds: {
        within: (nodes: readonly { state: { round: number } }[]) =>
          nodes.every(({ state }) => state.round <= most),
      },
    });
    return {
      "any detector": {
        protocol: anyDetector(given),
        options: anyOrder(2 + size, 2 - 2 * size, {}, upTo(2)),
        mutants: safetyMutants(given),
      },
      heartbeats: {
        protocol: chandraToueg(given),
        options: anyOrder(2, 1),
        mutants: livenessMutants(given),
      },
    };
  },
  dls(size) {
    const given = { inputs: [0, 1], t: 0, phases: 1 } as const;
    const inStep = lockStep(2, {});
    const late = { options: anyOrder(2, 5 + 3 * size) };
    return {
      ...inAndOutOfStep("Algorithm 1", dls.algorithm1, given, algorithm1Mutants, inStep, late),
      ...inAndOutOfStep("Algorithm 2", dls.algorithm2, given, algorithm2Mutants, inStep, late),
      ...inAndOutOfStep("Algorithm 3", dls.algorithm3, given, algorithm3Mutants, inStep, {
        options: anyOrder(2, 2 + size),
      }),
    };
  },
  "dolev-strong"(size) {
    const signs = { failures: authenticatedByzantine({ f: 1 }) };
    const liar = { byzantine: { A: says([1, chainOf(1, ["A"])], [1, chainOf(2, ["A"])]) } };
    return inAndOutOfStep(
      "Dolev and Strong",
      dolevStrong,
      { f: 1, value: 1 },
      dolevStrongMutants,
      lockStep(3, signs, liar),
      {
        options: anyOrder(3, 3 + 2 * size),
      },
    );
  },
  "flood-set"(size) {
    const given = { inputs: [0, 1, 1], f: 1 };
    const inStep = lockStep(3, stops);
    const late =
      size > 0 ? { options: anyOrder(3, 1), symmetry: byName(["B", "C"]) } : { options: anyOrder(2, 4) };
    return {
      ...inAndOutOfStep("FloodSet", floodSet, given, floodSetMutants, inStep, late),
      ...inAndOutOfStep("OptFloodSet", optFloodSet, given, optFloodSetMutants, inStep, late),
      ...inAndOutOfStep("early stopping", earlyStopping, given, earlyStoppingMutants, inStep, late),
    };
  },
  "oral-messages"(size) {
    const liar = { byzantine: { D: says([2, { path: ["A"], value: "retreat" }]) } };
    return inAndOutOfStep(
      "OM(1)",
      oralMessages,
      { m: 1, order: "attack" },
      oralMessagesMutants,
      lockStep(4, lies, liar),
      {
        options: anyOrder(3, 3 + size),
        symmetry: byName(["B", "C"]),
      },
    );
  },
  paxos(size) {
    const onlyA = { bounds: { timers: ({ id }: { id: string }) => id === "A" } };
    return {
      "single decree": {
        protocol: paxos.singleDecree(),
        options: anyOrder(3, 1, size > 0 ? restarts : {}, onlyA),
        mutants: paxosMutants(),
      },
      "one proposer": {
        protocol: paxos.explorable(),
        options: anyOrder(4 + size, 1, {}, onlyA),
        symmetry: paxos.symmetryOf(["B", "C", "D"]),
      },
    };
  },
  "reliable-broadcast"(size) {
    const given = { f: 1, value: 1 };
    const silent = { byzantine: { D: { sends: [] } } };
    return {
      "reliable broadcast": {
        protocol: broadcast.reliableBroadcast(),
        options: anyOrder(3 + size, 0, stops),
        mutants: broadcast.reliableBroadcastMutants(),
        symmetry: byName(["B", "C"]),
      },
      Bracha: {
        protocol: broadcast.brachaBroadcast(given),
        options: anyOrder(4, 0, lies, silent),
        mutants: brachaMutants(given),
      },
    };
  },
  "slow-nodes": (size) => ({
    "slow nodes": {
      protocol: slow.slowNodes({ inputs: [0, 1] }),
      options: anyOrder(2, 2 + size),
      mutants: built(slowMutants, ({ rules }) => ({ protocol: slow.slowNodes({ inputs: [0, 1], rules }) })),
    },
  }),
};
