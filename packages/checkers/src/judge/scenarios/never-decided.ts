import type { AnyProtocol } from "@lightcone/simulation/parts";
import type { Finding } from "../judgment.ts";
import { withoutObservations } from "../observations.ts";
import { linearizability } from "./coverage.ts";
import type { FullScenario } from "./options.ts";

/**
 * The gaps of a whole test, whose scenarios have passed with these findings. One scenario may only write, or break the
 * assumptions that an `eventually` property needs, if another one decides what it leaves open.
 */
export function findNeverDecided(
  { eventually = {} }: AnyProtocol,
  scenarios: readonly FullScenario[],
  findings: readonly Finding[],
): string[] {
  const isNeverDecided = (name: string) => findings.every(({ tested }) => tested?.undecided.includes(name));
  const demandsProgress = scenarios.some(({ progress }) => progress !== false);
  const gaps = Object.keys(eventually)
    .filter((name) => demandsProgress && isNeverDecided(name))
    .map((name) => `No run decided “${name}”: add a scenario that keeps the protocol's assumptions.`);
  const hasSuccess = findings.some(({ tested }) => Object.values(tested?.operations ?? {}).some(Boolean));
  if (hasSuccess && isNeverDecided(linearizability)) gaps.push(withoutObservations);
  return gaps;
}
