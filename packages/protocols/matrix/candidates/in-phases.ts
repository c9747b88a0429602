/**
 * Algorithms 1 to 3 of Dwork, Lynch & Stockmeyer (1988). A clock that all nodes can read determines the rounds. It
 * replaces the distributed clocks of the paper (section 5).
 */
import { algorithm1Rounds, algorithm2Rounds, algorithm3Rounds, decision } from "@lightcone/protocols/dls";
import { inRounds } from "@lightcone/simulation";
import { type Bit, built, type Candidate } from "../candidate.ts";
import { gstMs, timings } from "../settings.ts";

const roundMs = 40;

/** The number of phases that begin before each owner has had four rounds after GST. */
const phasesOf = (rounds: number, nodes: number): number => Math.ceil(gstMs / roundMs / rounds) + nodes + 2;

export const inPhases: readonly Candidate[] = [
  {
    name: "DLS 1",
    guarantees: { timings, failures: ["crash", "omission"], nodes: (t) => 2 * t + 1 },
    build: ({ nodes, faulty: t }) =>
      built({
        protocol: (inputs) =>
          inRounds(algorithm1Rounds({ inputs, t, phases: phasesOf(4, nodes) }), { roundMs, byClock: true }),
        decision: (state) => decision(state) as Bit | null,
      }),
  },
  {
    name: "DLS 2",
    guarantees: { timings, failures: ["crash", "omission", "signed lies"], nodes: (t) => 3 * t + 1 },
    signs: true,
    build: ({ nodes, faulty: t }) =>
      built({
        protocol: (inputs) =>
          inRounds(algorithm2Rounds({ inputs, t, phases: phasesOf(4, nodes) }), { roundMs, byClock: true }),
        decision: (state) => decision(state) as Bit | null,
      }),
  },
  {
    name: "DLS 3",
    guarantees: {
      timings,
      failures: ["crash", "omission", "signed lies", "lies"],
      nodes: (t) => 3 * t + 1,
    },
    build: ({ nodes, faulty: t }) =>
      built({
        protocol: (inputs) =>
          inRounds(algorithm3Rounds({ inputs, t, phases: phasesOf(6, nodes) }), { roundMs, byClock: true }),
        decision: (state) => decision(state) as Bit | null,
      }),
  },
];
