/** The faults that the goal of a scene allows. */
import type { Execution, GoalFaults } from "@lightcone/simulation";
import { isBetween } from "@lightcone/simulation/parts";
import type { Staging } from "../scene/staging.ts";

/** Whether the goal accepts a kind of fault on one of these nodes or types of messages. */
export function counts(
  { execution }: Staging,
  kind: keyof GoalFaults,
  ...targets: readonly string[]
): boolean {
  const faults = execution.appearance?.goal?.faults;
  const named = faults === undefined || (faults[kind] ?? false);
  return typeof named === "boolean" ? named : targets.some((target) => named.includes(target));
}

/** Whether the goal limits losses and delays to another link than that of a message. */
export const isOffLink = (execution: Execution, envelope: number): boolean =>
  !isBetween(execution, execution.envelopes[envelope]!, execution.appearance?.goal?.faults?.between);
