/** PBFT with one rule broken in each mutant, the property that catches it, and an attack in which it does. */
import { standardRules } from "../../src/pbft/pbft.ts";
import { committedStays, oneCertificate, oneOrder, oneState } from "../../src/pbft/properties.ts";
import type { Rules } from "../../src/pbft/state.ts";
import type { Trial } from "../../src/pbft/trial.ts";
import { linearizable, live } from "./properties.ts";

export type BrokenPbft = { readonly rules: Rules; readonly killedBy: string; readonly trial: Trial };

const small = { checkpointEvery: 2, window: 4 };

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>, Trial]>> = {
  "2f replicas are enough for a certificate": [
    oneCertificate,
    { quorum: (replicas, f) => replicas - f - 1 },
    { attack: "has two faces", faulty: ["A"], seed: 1 },
  ],
  "a backup takes a second proposal with the same number": [
    oneCertificate,
    { accepts: () => true },
    { attack: "proposes different requests with one number", faulty: ["A"], seed: 1 },
  ],
  "a request is executed as soon as it is prepared": [
    oneOrder,
    { waitsForCommits: false },
    { attack: "has two faces", seed: 14 },
  ],
  "a request that is ordered twice is executed twice": [
    linearizable,
    { isExecuted: () => false },
    { attack: "speaks to some only", seed: 3 },
  ],
  "replicas do not tell in a view change what was prepared": [
    committedStays,
    { tells: () => [] },
    { attack: "says nothing", seed: 1 },
  ],
  "backups believe what a new primary proposes": [
    oneOrder,
    { checksNewView: false },
    { attack: "begins a view without what was prepared", seed: 9 },
  ],
  "certificates are not looked at": [
    committedStays,
    { checksCertificates: false },
    { attack: "shows certificates that contradict those of others", seed: 4 },
  ],
  "a state is taken without its proof": [
    oneState,
    { checksState: false },
    { attack: "lies about its state", seed: 7, options: small },
  ],
  "f + 1 others who want another view are no reason to join them": [
    live,
    { joinsOthers: false },
    { attack: "says nothing", seed: 1 },
  ],
  "patience does not grow": [
    live,
    { patienceMs: ({ patienceMs }) => patienceMs },
    { attack: "says nothing", seed: 1, deltaMs: 100, options: { patienceMs: 50 } },
  ],
};

export const mutants: Readonly<Record<string, BrokenPbft>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules, trial]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy, trial },
  ]),
);
