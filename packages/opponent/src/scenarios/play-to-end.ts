/** Brings a scenario to a verdict although the code polls, or has a heartbeat, all through its long waits. */
import type { Meter } from "@lightcone/simulation";
import { measureUsualLimit, type Played, playScenario } from "./play.ts";
import type { Scenario } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** However little is left, a scenario may use this many times its usual limit to come to an end. */
const LEAST_RESERVE = 2;

/**
 * If the run uses up its events while faults last or customers are still to come, it is played again with its
 * trouble ending there. The result has no verdict only if the code then needs more than the reserve.
 */
export function playToEnd(
  scene: Scene,
  scenario: Scenario,
  meter: Meter,
  given: { readonly overtime: number; readonly reserve: number },
): Played {
  const { overtime } = given;
  const reserve = Math.max(given.reserve, LEAST_RESERVE * measureUsualLimit(scenario));
  const whole = playScenario(scene, scenario, meter, { overtime, reserve });
  if (whole.failures !== null || whole.untilMs > whole.saboteur.calmMs) return whole;
  const ended = playScenario(scene, endTrouble(whole), meter, { overtime: overtime + reserve });
  return { ...ended, cost: whole.cost + ended.cost };
}

/** The same scenario up to the end of this run. No customer comes after that, and all faults end there. */
function endTrouble({ scenario, staged, saboteur, untilMs }: Played): Scenario {
  const customers = scenario.customers.filter(
    (_, turn) => turn === 0 || staged.requests[turn]!.atMs <= untilMs,
  );
  const strikes = scenario.strikes.map((strike, place) => {
    const lastedMs = Math.ceil(untilMs - saboteur.struck[place]!.atMs);
    return { ...strike, ms: Math.min(strike.ms, Math.max(1, lastedMs)) };
  });
  return { ...scenario, customers, strikes };
}

export function shortenFaults(scenario: Scenario, mostMs: number): Scenario {
  const storms = scenario.storms.map((storm) => ({
    ...storm,
    drawMs: () => Math.min(storm.drawMs(), mostMs),
  }));
  const strikes = scenario.strikes.map((strike) => ({ ...strike, ms: Math.min(strike.ms, mostMs) }));
  return { ...scenario, storms, strikes };
}
