/** Protocols for synchronous systems, with rounds that are longer than the delay of any message. */
import { dolevStrong } from "@lightcone/protocols/dolev-strong";
import { floodSet } from "@lightcone/protocols/flood-set";
import { oralMessages } from "@lightcone/protocols/oral-messages";
import { type Bit, built, type Candidate } from "../candidate.ts";

export const inRounds: readonly Candidate[] = [
  {
    name: "FloodSet",
    guarantees: { timings: ["synchronous"], failures: ["crash"], nodes: () => 1 },
    build: ({ faulty }) =>
      built({
        protocol: (inputs) => floodSet({ inputs, f: faulty }),
        decision: ({ inner }) => inner.decision as Bit | null,
      }),
  },
  {
    name: "Dolev-Strong",
    guarantees: { timings: ["synchronous"], failures: ["crash", "omission", "signed lies"], nodes: () => 1 },
    isBroadcast: true,
    signs: true,
    build: ({ faulty }) =>
      built({
        protocol: ([value]) => dolevStrong({ f: faulty, value: value! }),
        decision: ({ inner }) => inner.decision as Bit | null,
      }),
  },
  {
    name: "OM(t)",
    guarantees: {
      timings: ["synchronous"],
      failures: ["crash", "omission", "signed lies", "lies"],
      nodes: (t) => 3 * t + 1,
    },
    isBroadcast: true,
    build: ({ faulty }) =>
      built({
        protocol: ([order]) => oralMessages({ m: faulty, order: order === 1 ? "attack" : "retreat" }),
        decision: ({ inner }) => (inner.decision === null ? null : inner.decision === "attack" ? 1 : 0),
      }),
  },
];
