/** The protocol with one rule broken, the property that each mutant violates, and a run that shows it. */
import type { Context } from "@lightcone/simulation";
import { isProven, type Lock } from "../../src/slow-nodes/proofs.ts";
import { agreement } from "../../src/slow-nodes/properties.ts";
import { type Rules, rules } from "../../src/slow-nodes/slow-nodes.ts";
import type { Trial } from "../../src/slow-nodes/trial.ts";

export type Mutant = { readonly rules: Rules; readonly killedBy: string; readonly trial: Trial };

const broken: Readonly<Record<string, readonly [Partial<Rules>, Trial]>> = {
  "reports as soon as it has announced": [{ waitForLocksMs: () => 0 }, { seed: 2, nodes: 3 }],
  "decides as soon as it has told its lock": [{ waitForTicksMs: () => 0 }, { seed: 29, nodes: 3 }],
  "waits for half of delta": [
    { waitForLocksMs: (deltaMs) => deltaMs / 2, waitForTicksMs: (deltaMs) => deltaMs / 2 },
    { seed: 2, nodes: 3 },
  ],
  "begins a phase and tells nobody": [{ announces: false }, { seed: 29, nodes: 3 }],
  "forgets the locks that it has seen": [
    { respected: () => null },
    { seed: 1, nodes: 3, t: 1, attack: "signs everything in advance" },
  ],
  "believes t witnesses": [
    { witnesses: (t) => t },
    { seed: 12, nodes: 3, t: 1, attack: "says the contrary" },
  ],
  "does not ask what a lock is based on": [
    { isProven: isSigned },
    { seed: 2, nodes: 3, t: 1, attack: "says the contrary" },
  ],
};

/** Whether enough nodes have sent a report, with any content. */
function isSigned(
  { by, value }: Lock,
  ...rest: [witnesses: number, context: Pick<Context, "cluster">]
): boolean {
  const reports = value.reports.map((report) => ({ ...report, value: { ...report.value, latest: 0 } }));
  return isProven({ by, value: { ...value, reports, basis: null } }, ...rest);
}

export const mutants: Readonly<Record<string, Mutant>> = Object.fromEntries(
  Object.entries(broken).map(([name, [change, trial]]) => [
    name,
    { rules: { ...rules, ...change }, killedBy: agreement, trial },
  ]),
);
