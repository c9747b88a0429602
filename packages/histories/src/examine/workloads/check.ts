import { counted } from "@lightcone/base";
import type { WorkloadCheck, WorkloadResults } from "../report.ts";
import { cited, type Cited } from "./requests.ts";

/** A check with the lines that its text cites, and with advice that a report may add to the text. */
export type Check = WorkloadCheck & {
  readonly lines?: readonly number[];
  readonly advice?: string | undefined;
};

/** The checks of a workload's own promises. */
export type WorkloadChecks = Pick<WorkloadResults, "stableLatencyMs"> & { readonly checks: readonly Check[] };

/** A situation that a check needs and that never arose, with sentences that say so and what to change. */
export type Gap = { readonly situation: string; readonly fact: string | Cited; readonly advice?: string };

export const runLonger = "Run the test for longer, or at a higher rate.";

/** A gap that more requests may close. */
export const gapOf = (situation: string, fact: Gap["fact"]): Gap => ({ situation, fact, advice: runLonger });

/** A check as a report has it. A longer test does not help a program that has failed, so it gets no advice. */
export const reported = ({ lines: _, advice, ...check }: Check, hasFailed: boolean): WorkloadCheck =>
  advice === undefined || hasFailed ? check : { ...check, text: `${check.text} ${advice}` };

/** A check that tells its first violation. Without one, it is unknown if there is a `doubt`, and untested if that is a gap. */
export function checkOf(
  name: string,
  violations: readonly Cited[],
  success: string,
  doubt: string | Cited | Gap | null = null,
): Check {
  if (violations.length === 0) {
    if (doubt === null) return { name, outcome: "valid", text: success };
    if (typeof doubt === "string" || "lines" in doubt)
      return { name, outcome: "unknown", ...cited`${doubt}` };
    return {
      name,
      outcome: "unknown",
      ...cited`${doubt.fact}`,
      advice: doubt.advice,
      untested: [doubt.situation],
    };
  }
  const more =
    violations.length > 1 ? ` The history has ${counted(violations.length - 1, "more case")}.` : "";
  return { name, outcome: "invalid", ...cited`${violations[0]!}${more}` };
}

/** The item that decides: the first invalid one, or else the first that is not valid. */
export const worstOf = <Item extends { readonly outcome: string }>(
  items: readonly Item[],
): Item | undefined =>
  items.find(({ outcome }) => outcome === "invalid") ?? items.find(({ outcome }) => outcome !== "valid");

/** Whether a workload has no verdict only because some situations never arose. */
export function isUntested({ checks }: WorkloadResults): boolean {
  const open = checks.filter(({ outcome }) => outcome !== "valid");
  return open.length > 0 && open.every(({ untested }) => untested !== undefined);
}
