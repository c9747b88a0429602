/** Judges the protocol's `eventually` properties. Their time begins when the faults end, and again when the clients have been served. */
import { type Meter, type Run, simulate } from "@lightcone/simulation";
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
  const calmMs = planned.calmAtMs > 0 ? planned.calmAtMs + 1 : 0;
  let played = playFrom(
    calmMs,
    planned,
    latestEndMs + (planned.stallMs === undefined ? 0 : planned.calmAtMs),
  );
  const { run } = played;
  if (run.violations.length > 0 || run.exception || run.missingAssumptions.length > 0) return played;
  // A property such as "no order stays pending" is also true before any request has arrived.
  let fromMs = calmMs;
  // A run that was made longer may have later results.
  while (findServedMs(played) > fromMs) {
    fromMs = findServedMs(played);
    played = playFrom(fromMs, played.trial, fromMs + latestEndMs);
  }
  return played;
}

/** Just after the last result of a script or of clients that have finished, and otherwise after the first. 0 without a result. */
function findServedMs({ run: { history, options }, trial }: Played): number {
  const { workload } = trial.options;
  const results = history.filter(({ kind }) => kind !== "invoke");
  const hasEnd =
    workload && (scriptOf(workload) || results.length === options.clients.length * workload.operations);
  const result = hasEnd ? results.at(-1) : results[0];
  return result ? Math.floor(result.at / 1000) + 1 : 0;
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
