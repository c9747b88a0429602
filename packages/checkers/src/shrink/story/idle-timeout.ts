import type { Execution } from "@lightcone/simulation";
import { linksOf, resumedAtIn } from "@lightcone/simulation/parts";

/** Whether an event is a service's `AbortSignal.timeout` without a visible effect. It also fires if its call has long ended. */
export function isIdleTimeout(execution: Execution, event: number): boolean {
  const { events, states, appearance } = execution;
  const { timer, before, after } = events[event]!;
  if (!timer?.startsWith("timeout") || resumedAtIn(states[after]) !== null) return false;
  return (
    JSON.stringify({ ...(states[before!] as object), resumedAt: null }) === JSON.stringify(states[after]) &&
    linksOf(execution).sent[event]!.length === 0 &&
    !appearance?.deeds?.some((deed) => deed.event === event)
  );
}
