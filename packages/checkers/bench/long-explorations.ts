/** Explorations that take several seconds. The benchmark of `exploreOverCores` in the package `authoring` loads them. */
import { asynchronous, crashStop, systemModel } from "@lightcone/simulation";
import { raftElection, termsUpTo } from "../src/explore/fixtures/raft-election.ts";
import { packedTwoPhaseCommit, twoPhaseCommit } from "../src/explore/fixtures/two-phase-commit.ts";

const limits = { states: 100_000_000, memoryMb: 4_000 };

export const packed = { system: packedTwoPhaseCommit(9), options: { limits } };
export const objects = { system: twoPhaseCommit(8), options: { limits } };
export const election = {
  protocol: raftElection,
  options: {
    nodes: 3,
    model: systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) }),
    bounds: { ...termsUpTo(2), cuts: false },
    limits,
  },
};
