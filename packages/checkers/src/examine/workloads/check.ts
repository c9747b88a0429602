import { counted } from "../phrases.ts";
import type { WorkloadCheck } from "../report.ts";

/** The checks of a workload's own promises, and remarks that decide nothing. */
export type Judged = { readonly checks: readonly WorkloadCheck[]; readonly notes?: readonly string[] };

/** A check that tells its first violation. Without one, it is unknown if there is a `doubt`. */
export function checkOf(
  name: string,
  violations: readonly string[],
  success: string,
  doubt: string | null = null,
): WorkloadCheck {
  if (violations.length === 0)
    return { name, outcome: doubt === null ? "valid" : "unknown", text: doubt ?? success };
  const more =
    violations.length > 1 ? ` The history has ${counted(violations.length - 1, "more case")}.` : "";
  return { name, outcome: "invalid", text: violations[0]! + more };
}

/** The item that decides: the first invalid one, or else the first that is not valid. */
export const worstOf = <Item extends { readonly outcome: string }>(
  items: readonly Item[],
): Item | undefined =>
  items.find(({ outcome }) => outcome === "invalid") ?? items.find(({ outcome }) => outcome !== "valid");
