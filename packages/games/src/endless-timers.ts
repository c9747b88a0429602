/** Tells `lightcone check` which services keep the runs of a scene from settling. */
import { casesOf, isLive, timerEnds } from "@lightcone/simulation/parts";
import type { Meter, Run } from "@lightcone/simulation";
import { waiveBudget } from "@lightcone/opponent/plays/meters";
import { requireGradableScene } from "@lightcone/opponent/gradable-scene";
import { settle, SETTLE_LIMITS } from "@lightcone/opponent/plays/settle";
import { createSimulator } from "@lightcone/opponent/plays/play";

/** The names of the services that still have a timer when the opponent gives up waiting, in the scene or in a case with a goal. */
export function answerEndlessTimers([shown]: readonly Run[], meter: Meter): string[] {
  const scene = requireGradableScene(shown);
  const attacked = [scene, ...casesOf(scene)].filter(
    ({ protocol }) => isLive(protocol) && protocol.picture?.goal !== undefined,
  );
  return [...new Set(attacked.flatMap((run) => findServicesWithEndlessTimers(run, meter)))];
}

function findServicesWithEndlessTimers(run: Run, meter: Meter): string[] {
  const simulator = createSimulator(run, waiveBudget(meter));
  const { execution } = settle(simulator, simulator.start, SETTLE_LIMITS.plain, {
    hasClocks: true,
    endsWhenQuiescent: true,
  });
  // The opponent does not extend a run that is large already, so its timers cost nothing.
  if (execution.endedAt === simulator.start.execution.endedAt) return [];
  const { timers, nodes, clients } = execution;
  const ends = timerEnds(execution);
  return timers
    .filter((_, timer) => ends[timer]!.outcome === "pending")
    .filter(({ node }) => node < nodes.length - clients)
    .map(({ node }) => nodes[node]!);
}
