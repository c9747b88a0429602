/** Judges the protocol's `eventually` properties. Their time begins when the faults end, and again when the clients have been served and when the run would end. */
import { type HistoryEvent, type Meter, type Run, simulate } from "@lightcone/simulation";
import { type AnyProtocol, scriptOf, surroundingsOf, withSurroundings } from "@lightcone/simulation/parts";
import type { FullScenario } from "./options.ts";
import { lastingUntil, type Trial, withLateFaults } from "./trial.ts";

/** A property with a later deadline stays undecided, unless it holds in time or `untilMs` reaches it. A stall and the wait for a result do not count. */
const latestEndMs = 120_000;

export const withoutDeadlines = ({ eventually: _, ...protocol }: AnyProtocol): AnyProtocol => protocol;

export const isDeadline = ({ protocol }: Run, property: string): boolean =>
  Object.hasOwn(protocol.eventually ?? {}, property);

type PlayOptions = { readonly trace: boolean; readonly meter: Meter | undefined };
export type Played = { readonly trial: Trial; readonly run: Run };

/** Runs a trial, and makes it longer if a late fault or a deadline needs that. */
export function playTrial(
  protocol: AnyProtocol,
  scenario: FullScenario,
  planned: Trial,
  options: PlayOptions,
): Played {
  const played = playToDeadlines(protocol, scenario, planned, options);
  const later = withLateFaults(played.trial, played.run, scenario);
  return later === null ? played : playTrial(protocol, scenario, later, options);
}

function playToDeadlines(
  given: AnyProtocol,
  { progress, untilMs }: FullScenario,
  planned: Trial,
  { trace, meter }: PlayOptions,
): Played {
  const protocol = planned.lacksFetchLimit
    ? withSurroundings(given, { ...surroundingsOf(given), lacksFetchLimit: true })
    : given;
  const play = (version: AnyProtocol, trial: Trial) => ({
    trial,
    run: simulate(version as never, { ...trial.options, trace }, meter),
  });
  if (!protocol.eventually || progress === false) return play(withoutDeadlines(protocol), planned);
  const { eventually } = protocol;
  const playFrom = (fromMs: number, trial: Trial, latestMs: number): Played => {
    const goals = Object.entries(eventually).map(([name, goal]) => {
      const afterMs = Math.max(goal.afterMs ?? 0, fromMs);
      // A property that was written for `explore` has no deadline.
      return [name, { ...goal, afterMs, withinMs: goal.withinMs ?? planned.recoverMs }] as const;
    });
    const judged = { ...protocol, eventually: Object.fromEntries(goals) };
    const first = play(judged, trial);
    const { missingAssumptions, undecided, violations, endedBy } = first.run;
    if (missingAssumptions.length > 0) return play(withoutDeadlines(protocol), planned);
    if (untilMs !== undefined || violations.length > 0 || endedBy !== "time") return first;
    const ends = goals
      .flatMap(([name, { afterMs, withinMs }]) => (undecided.includes(name) ? [afterMs + withinMs] : []))
      .filter((endMs) => endMs <= latestMs);
    return ends.length === 0 ? first : play(judged, lastingUntil(trial, Math.max(...ends)));
  };
  // A node that restarts at the last moment of the faults still has its old state then.
  let fromMs = planned.calmAtMs > 0 ? planned.calmAtMs + 1 : 0;
  const stallMs = planned.stallMs === undefined ? 0 : planned.calmAtMs;
  let played = playFrom(fromMs, planned, latestEndMs + stallMs);
  if (!isFlawless(played.run)) return played;
  for (;;) {
    // A run that was made longer may have later results, and then its deadline was too early.
    const laterMs = listStarts(played.run, planned).find((startMs) => startMs > fromMs);
    if (laterMs === undefined) return played;
    fromMs = laterMs;
    played = playFrom(fromMs, played.trial, fromMs + latestEndMs);
  }
}

const isFlawless = ({ violations, exception, missingAssumptions }: Run): boolean =>
  violations.length === 0 && !exception && missingAssumptions.length === 0;

/**
 * The further times from which the properties must come true. One such as "no order stays pending" is also true before any request
 * has arrived, and just before an order becomes pending again.
 */
function listStarts(run: Run, { options: { workload, until } }: Trial): number[] {
  const { history, options, endedBy } = run;
  const results = history.filter(({ kind }) => kind !== "invoke");
  if (!workload || results.length === 0) return [];
  const justAfter = ({ at }: HistoryEvent) => Math.floor(at / 1000) + 1;
  const hasEnd = scriptOf(workload) || results.length === options.clients.length * workload.operations;
  if (!hasEnd) return [justAfter(results[0]!)];
  const servedMs = justAfter(results.at(-1)!);
  return isFlawless(run) && endedBy !== "events" ? [servedMs, until.timeMs] : [servedMs];
}

/** The first missed deadline. It does not count if a debugger has added later faults. */
export function missedDeadlineIn(run: Run, { calmAtMs }: Trial) {
  const missed = run.violations.find(({ property }) => isDeadline(run, property));
  if (!missed) return null;
  const { afterMs = 0, withinMs } = run.protocol.eventually![missed.property]!;
  if (afterMs < calmAtMs) return null;
  const calm = calmAtMs > 0 ? ` No new fault happens after ${calmAtMs} ms.` : "";
  return {
    ...missed,
    says: `“${missed.property}” is never true between ${afterMs} ms and its deadline at ${afterMs + withinMs} ms.${calm}`,
  };
}
