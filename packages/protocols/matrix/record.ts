/** The recorded results of every protocol in every setting, as computed by `lightcone matrix --record`. */
import type { Run } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Attack, attackNamed, namedAttacks } from "./attacks.ts";
import type { Candidate } from "./candidate.ts";
import { candidates } from "./candidates/index.ts";
import type { Entry } from "./entry.ts";
import recorded from "./recorded/matrix.json" with { type: "json" };
import { failures as allFailures, gstMs, type Setting, timings } from "./settings.ts";
import { sizesOf } from "./table-one.ts";
import { trial, untilMs } from "./trial.ts";

export const matrix = recorded as readonly Entry[];

export type Asked = Setting & { readonly protocol: string; readonly fewer: boolean };

/**
 * The entry of a protocol in a setting, with the number of nodes at the bound or with fewer. Undefined if the protocol
 * needs signatures and the setting has none.
 *
 * @example
 * entryOf({ protocol: "FloodSet", timing: "late messages", failures: "crash", fewer: false });
 */
export function entryOf(asked: Asked): Entry | undefined {
  const { protocol, timing, failures, fewer } = checkedOptions("entryOf", asked, {
    timing: timings,
    failures: allFailures,
    protocol: "text",
    fewer: "flag",
  });
  const { nodes } = sizesOf({ timing, failures })[Number(fewer)]!;
  return matrix.find(
    (entry) =>
      entry.protocol === protocol &&
      entry.timing === timing &&
      entry.failures === failures &&
      entry.nodes === nodes,
  );
}

const candidateOf = ({ protocol }: Entry): Candidate => candidates.find(({ name }) => name === protocol)!;

/** Whether the authors guarantee that the protocol holds in this setting. */
export const isGuaranteed = (entry: Entry): boolean => {
  const { guarantees } = candidateOf(entry);
  return (
    guarantees.timings.includes(entry.timing) &&
    guarantees.failures.includes(entry.failures) &&
    entry.nodes >= guarantees.nodes(entry.faulty)
  );
};

/**
 * The attack that breaks the protocol, preferably its safety. If there is none, an attack that it survives.
 *
 * @example
 * attackOn(entryOf({ protocol: "FloodSet", timing: "late messages", failures: "crash", fewer: false })!).name;
 */
export function attackOn(entry: Entry): Attack {
  const finding = entry.safety ?? (entry.liveness === "FLP" ? null : entry.liveness);
  return finding ? attackNamed(entry, entry, finding.attack) : namedAttacks(entry, entry)[0]!;
}

/**
 * Repeats this attack. The execution is always the same, and ends when the protocol is broken or some time after GST.
 *
 * @example
 * execution(entryOf({ protocol: "FloodSet", timing: "late messages", failures: "crash", fewer: false })!);
 */
export function execution(entry: Entry): Run {
  const carryOut = (timeMs: number) =>
    trial(candidateOf(entry), entry, entry, attackOn(entry), { untilMs: timeMs });
  const isUnsafe = ({ property }: { readonly property: string }) => property === entry.safety?.breaks;
  const run = carryOut(untilMs);
  const broken = run.violations.find(isUnsafe);
  if (!broken) return carryOut(gstMs + 800);
  return carryOut(run.trace.events.at.at(broken.event) / 1_000 + 1);
}
