/**
 * The course's own protocol for timely messages and slow nodes. Because messages arrive on time, a claim needs
 * witnesses instead of a majority: only the node itself if nodes just crash, and t + 1 nodes if t of them may lie.
 */
import { decision, slowNodes } from "@lightcone/protocols/slow-nodes";
import { built, type Candidate } from "../candidate.ts";
import { deltaMs } from "../settings.ts";

export const forSlowNodes: readonly Candidate[] = [
  {
    name: "One witness",
    guarantees: { timings: ["synchronous", "slow nodes"], failures: ["crash"], nodes: () => 1 },
    signs: true,
    build: () => built({ protocol: (inputs) => slowNodes({ inputs, t: 0, deltaMs }), decision }),
  },
  {
    name: "t + 1 witnesses",
    guarantees: {
      timings: ["synchronous", "slow nodes"],
      failures: ["crash", "signed lies"],
      nodes: (t) => 2 * t + 1,
    },
    signs: true,
    build: ({ faulty: t }) => built({ protocol: (inputs) => slowNodes({ inputs, t, deltaMs }), decision }),
  },
];
