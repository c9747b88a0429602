/** The reasons why a search leaves the check that returns it untested. */
import { listed } from "@lightcone/base";
import type { AnyProtocol } from "@lightcone/simulation/parts";
import type { ExploreOptions } from "./protocol/plan/options.ts";
import type { TransitionSystem } from "./transition-system/transition-system.ts";

const noProperty = "The search had no property to check.";

export function findSystemGaps({
  always,
  sometimes,
  eventually,
  leadsTo,
}: TransitionSystem<unknown>): string[] {
  return Object.keys({ ...always, ...sometimes, ...eventually, ...leadsTo }).length === 0 ? [noProperty] : [];
}

/** A test that writes `liveness: false` has chosen to check only safety. */
export function findProtocolGaps(
  protocol: AnyProtocol,
  { liveness, history }: ExploreOptions<never>,
): string[] {
  const { always, sometimes, onStep, monitors, eventually = {} } = protocol;
  const goals = Object.keys(eventually).map((name) => `“${name}”`);
  if (goals.length > 0 && liveness === undefined)
    return [
      `The search did not check ${listed(goals)}: give explore the option liveness: true, or liveness: false if this check is only about safety.`,
    ];
  const checked = { ...always, ...sometimes, ...onStep, ...monitors, ...history };
  if (liveness) Object.assign(checked, eventually);
  return Object.keys(checked).length === 0 ? [noProperty] : [];
}
