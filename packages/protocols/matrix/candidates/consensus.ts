/** Protocols that decide once, on an input of the nodes. */
import { benOr } from "@lightcone/protocols/ben-or";
import { chandraToueg } from "@lightcone/protocols/chandra-toueg";
import { singleDecree } from "@lightcone/protocols/paxos";
import { type Bit, built, type Candidate } from "../candidate.ts";
import { timings } from "../settings.ts";

export const consensus: readonly Candidate[] = [
  {
    name: "Ben-Or",
    guarantees: { timings, failures: ["crash", "omission"], nodes: (t) => 2 * t + 1 },
    tossesCoins: true,
    build: ({ nodes, faulty }) =>
      built({
        protocol: (inputs) => benOr({ inputs, f: Math.min(faulty, Math.ceil(nodes / 2) - 1) }),
        decision: ({ decision }) => decision,
      }),
  },
  {
    name: "Chandra-Toueg",
    guarantees: { timings, failures: ["crash"], nodes: (t) => 2 * t + 1 },
    build: () =>
      built({
        protocol: (inputs) => chandraToueg({ inputs }),
        decision: ({ decision }) => decision as Bit | null,
      }),
  },
  {
    name: "Paxos",
    guarantees: { timings, failures: ["crash"], nodes: (t) => 2 * t + 1 },
    build: () =>
      built({
        protocol: (inputs) =>
          singleDecree({
            values: Object.fromEntries(inputs.map((value, i) => [String.fromCharCode(65 + i), value])),
            patience: { betweenMs: [100, 400] },
          }),
        decision: ({ chosen }) => chosen as Bit | null,
      }),
  },
];
