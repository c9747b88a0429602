/** Judges the protocol's `eventually` properties. Their time begins when the faults end, and again when the clients have been served and when the run would end. */
import { type HistoryEvent, type Meter, type Run, simulate } from "@lightcone/simulation";
import {
  type AnyProtocol,
  scriptOf,
  simulateUntil,
  type SoFar,
  surroundingsOf,
  withSurroundings,
} from "@lightcone/simulation/parts";
import { listRests } from "./long-recovery.ts";
import type { FullScenario } from "./options.ts";
import { endOf, lastingUntil, type Trial, withClients, withLateFaults, withRests } from "./trial.ts";
import { planRepeats } from "./unfinished.ts";
import { hasWorkingClients } from "./waits.ts";

/** A run goes straight to a deadline that is this near. It approaches a later one in steps, because the property may hold long before. */
const nearMs = 120_000;

/** A property with a longer time stays undecided, unless it holds within `nearMs` or `untilMs` reaches its deadline. */
const longestWaitMs = 3_600_000;

/** The last requests of stopped clients are usually served within this time. */
const servingMs = 200;

export const withoutDeadlines = ({ eventually: _, ...protocol }: AnyProtocol): AnyProtocol => protocol;

export const isDeadline = ({ protocol }: Run, property: string): boolean =>
  Object.hasOwn(protocol.eventually ?? {}, property);

type PlayOptions = { readonly trace: boolean; readonly meter: Meter | undefined };
/** `undecided` names the `eventually` properties that have neither held nor missed their deadline. */
export type Played = { readonly trial: Trial; readonly run: Run; readonly undecided: readonly string[] };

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

/** Runs a trial without its deadlines, and ends it early if `isEnough` says so. */
export const scoutTrial = (
  protocol: AnyProtocol,
  trial: Trial,
  isEnough: (soFar: SoFar) => boolean,
  options: PlayOptions,
): Run => playUntil(withoutDeadlines(protocol), trial, isEnough, options).run;

/** The trial that judges the properties again, after its clients have stopped at its end. Null if they had finished. */
export function withStoppedClients({ run, trial }: Played): Trial | null {
  return hasWorkingClients(run, trial) ? withClients(trial, { stopMs: endOf(trial) }) : null;
}

function play(protocol: AnyProtocol, trial: Trial, { trace, meter }: PlayOptions): Played {
  const run = simulate(surround(protocol, trial) as never, { ...trial.options, trace }, meter);
  return { trial, run, undecided: run.undecided };
}

function playUntil(
  protocol: AnyProtocol,
  trial: Trial,
  isEnough: (soFar: SoFar) => boolean,
  { trace, meter }: PlayOptions,
): Played {
  const run = simulateUntil(surround(protocol, trial) as never, { ...trial.options, trace }, isEnough, meter);
  return { trial, run, undecided: run.undecided };
}

const surround = (protocol: AnyProtocol, { lacksFetchLimit }: Trial): AnyProtocol =>
  lacksFetchLimit ? withSurroundings(protocol, { ...surroundingsOf(protocol), lacksFetchLimit }) : protocol;

/** The same protocol, whose properties count their time from `fromMs`. One that was written for `explore` has no deadline of its own. */
function countingFrom(fromMs: number, protocol: AnyProtocol, trial: Trial): AnyProtocol {
  const { recoverMs, deadlineFactor = 1 } = trial;
  const goals = Object.entries(protocol.eventually!).map(([name, goal]) => {
    const afterMs = Math.max(goal.afterMs ?? 0, fromMs);
    const withinMs = goal.withinMs === undefined ? recoverMs : deadlineFactor * goal.withinMs;
    return [name, { ...goal, afterMs, withinMs }] as const;
  });
  return { ...protocol, eventually: Object.fromEntries(goals) };
}

/** The time until which a run waits for these properties. */
function findLastDeadlineMs(names: readonly string[], { eventually }: AnyProtocol, fromMs: number): number {
  const endsMs = names.map((name) => eventually![name]!.afterMs! + eventually![name]!.withinMs!);
  return Math.max(...endsMs.map((endMs) => (endMs <= fromMs + longestWaitMs ? endMs : fromMs + nearMs)));
}

function playToDeadlines(
  protocol: AnyProtocol,
  scenario: FullScenario,
  planned: Trial,
  options: PlayOptions,
): Played {
  const { progress, untilMs } = scenario;
  const plain = withoutDeadlines(protocol);
  if (Object.keys(protocol.eventually ?? {}).length === 0 || progress === false)
    return play(plain, planned, options);
  const playFrom = (fromMs: number, trial: Trial): Played => {
    const judged = countingFrom(fromMs, protocol, planned);
    const first = play(judged, trial, options);
    if (first.run.missingAssumptions.length > 0) return play(plain, planned, options);
    return untilMs === undefined ? goOnToDeadlines(judged, scenario, first, fromMs, options) : first;
  };
  // A node that restarts at the last moment of the faults still has its old state then.
  let fromMs = planned.calmAtMs > 0 ? planned.calmAtMs + 1 : 0;
  const stopMs = planned.options.workload?.stopMs;
  if (stopMs !== undefined)
    return playStopped(protocol, planned, Math.max(fromMs, stopMs + servingMs), options);
  let played = playFrom(fromMs, planned);
  if (!isFlawless(played.run)) return played;
  for (;;) {
    // A run that was made longer may have later results, and then its deadline was too early.
    const laterMs = listStarts(played.run, planned).find((startMs) => startMs > fromMs);
    if (laterMs === undefined) return played;
    fromMs = laterMs;
    played = playFrom(fromMs, played.trial);
  }
}

const isOpen = ({ run, undecided }: Played): boolean =>
  undecided.length > 0 && run.violations.length === 0 && run.endedBy === "time";

/** Makes a run longer while a property is undecided. "No order is open" may hold only once the clients stop, or a property may need them. */
function goOnToDeadlines(
  judged: AnyProtocol,
  scenario: FullScenario,
  first: Played,
  fromMs: number,
  options: PlayOptions,
): Played {
  if (!isOpen(first)) return first;
  const lastMs = findLastDeadlineMs(first.undecided, judged, fromMs);
  const stopped = withStoppedClients(first);
  if (stopped) {
    const side = playUntil(
      judged,
      lastingUntil(planRepeats(first.run, stopped, scenario)?.trial ?? stopped, lastMs),
      ({ awaited }) => awaited.length === 0,
      options,
    );
    if (isFlawless(side.run) && side.undecided.length === 0) return { ...first, undecided: [] };
  }
  // Clients that work for an hour would fill the memory.
  const rests = stopped ? listRests(Math.max(fromMs + nearMs, endOf(first.trial)), lastMs, nearMs / 4) : [];
  const longer = rests.length > 0 ? withRests(first.trial, rests) : first.trial;
  let played = first;
  for (let endMs = endOf(first.trial); isOpen(played) && endMs < lastMs;) {
    endMs = Math.min(lastMs, Math.max(fromMs + nearMs, 2 * endMs));
    played = play(judged, lastingUntil(longer, endMs), options);
  }
  return played;
}

/** The properties must hold again after the last result of clients that were stopped. */
function playStopped(protocol: AnyProtocol, trial: Trial, fromMs: number, options: PlayOptions): Played {
  const judged = countingFrom(fromMs, protocol, trial);
  const lastMs = findLastDeadlineMs(Object.keys(judged.eventually!), judged, fromMs);
  const isEnough = ({ awaited, history }: SoFar) =>
    awaited.length === 0 && 2 * history.filter(({ kind }) => kind === "invoke").length === history.length;
  const played = playUntil(judged, lastingUntil(trial, lastMs + trial.recoverMs), isEnough, options);
  const { missingAssumptions, history, violations } = played.run;
  if (missingAssumptions.length > 0) return play(withoutDeadlines(protocol), trial, options);
  const servedMs = history.length === 0 ? 0 : justAfter(history.at(-1)!);
  if (servedMs > fromMs) return playStopped(protocol, trial, servedMs, options);
  return violations.length === 0 ? played : play(judged, lastingUntil(trial, lastMs), options);
}

const justAfter = ({ at }: HistoryEvent): number => Math.floor(at / 1000) + 1;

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
  const hasEnd = scriptOf(workload) || results.length === options.clients.length * workload.operations;
  if (!hasEnd) return [justAfter(results[0]!)];
  const servedMs = justAfter(results.at(-1)!);
  return isFlawless(run) && endedBy !== "events" ? [servedMs, until.timeMs] : [servedMs];
}

/** The first missed deadline. It does not count if a debugger has added later faults. */
export function missedDeadlineIn(run: Run, { calmAtMs, options }: Trial) {
  const missed = run.violations.find(({ property }) => isDeadline(run, property));
  if (!missed) return null;
  const { afterMs = 0, withinMs } = run.protocol.eventually![missed.property]!;
  if (afterMs < calmAtMs) return null;
  const calm = calmAtMs > 0 ? ` No new fault happens after ${calmAtMs} ms.` : "";
  const stopMs = options.workload?.stopMs;
  const stop = stopMs === undefined ? "" : ` The clients begin nothing after ${stopMs} ms.`;
  return {
    ...missed,
    stuck: { since: 1000 * afterMs, at: 1000 * (afterMs + withinMs) },
    says: `“${missed.property}” is never true between ${afterMs} ms and its deadline at ${afterMs + withinMs} ms.${calm}${stop}`,
  };
}
