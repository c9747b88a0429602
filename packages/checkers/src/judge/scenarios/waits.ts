/** Finds the periods of a history in which a client had no success, and those that have not ended. */
import type { HistoryEvent, Run, Workload } from "@lightcone/simulation";
import { kindOfOperation } from "@lightcone/simulation/parts";
import type { FullScenario } from "./options.ts";
import { withoutExpectedRefusals } from "./refusals.ts";
import type { Trial } from "./trial.ts";

/** One operation, or a series of unsuccessful ones. It begins with an invocation, and its end is in microseconds. */
export type Wait = {
  readonly first: HistoryEvent;
  until: number;
  /** 0 for a single operation. */
  unsuccessful: number;
  /** Whether no response has ended the operation, or no success the series. */
  isOpen: boolean;
  /** The kind of operation that had no success, if others may have had some. */
  readonly kind?: string;
};

/** A slow client may give up once during the faults, and be refused once later. */
export const isTelling = ({ unsuccessful }: Wait): boolean => unsuccessful === 0 || unsuccessful > 2;

/** The wait for each operation, each series of unsuccessful operations of a client, and each such series of one kind. */
export function listWaits(
  all: readonly HistoryEvent[],
  end: number,
  trial: Trial,
  scenario: FullScenario,
): Wait[] {
  const history = withoutExpectedRefusals(all, scenario);
  const single = singleWaits(history, end);
  // The last results of such clients may be final refusals, and no later operation can end that series.
  const { repeats, stopMs } = trial.options.workload ?? {};
  if (repeats && stopMs !== undefined) return [...single.values()];
  return [
    ...single.values(),
    ...seriesIn(history, single, () => undefined),
    ...(hasLastingPartition(trial) ? [] : seriesIn(history, single, kindOfOperation)),
  ];
}

/** The clients on the minority side may get their reads answered and their writes refused. */
const hasLastingPartition = ({ scripted }: Trial): boolean =>
  scripted.some((fault) => fault.kind === "partition" && fault.forMs === null) &&
  !scripted.some(({ kind }) => kind === "heal");

/** The wait for each operation, by its id. */
function singleWaits(history: readonly HistoryEvent[], end: number): Map<string, Wait> {
  const waits = new Map<string, Wait>();
  for (const event of history) {
    const wait = waits.get(event.id);
    if (event.kind === "invoke")
      waits.set(event.id, { first: event, until: end, unsuccessful: 0, isOpen: true });
    else if (wait) {
      wait.until = event.at;
      wait.isOpen = false;
    }
  }
  return waits;
}

/** The series of operations that a client saw fail or gave up. Only a success of the same kind ends a series. */
function seriesIn(
  history: readonly HistoryEvent[],
  single: ReadonlyMap<string, Wait>,
  kindOf: (operation: HistoryEvent["operation"]) => string | undefined,
): Wait[] {
  const open = new Map<string, Wait>();
  const series = new Set<Wait>();
  for (const { kind: outcome, id, client, operation, at } of history) {
    if (outcome === "invoke") continue;
    const kind = kindOf(operation);
    const key = `${client} ${kind}`;
    if (outcome === "ok") {
      open.delete(key);
      continue;
    }
    const wait = open.get(key) ?? { ...single.get(id)!, ...(kind && { kind }) };
    wait.until = at;
    wait.unsuccessful++;
    open.set(key, wait);
    if (wait.unsuccessful > 2) series.add(wait); // the order decides which wait a verdict names
  }
  for (const wait of open.values()) wait.isOpen = true;
  return [...series.union(new Set(open.values()))];
}

/** A client that has invoked this many operations of other kinds no longer waits for one. */
const mostOtherOperations = 60;

/** The waits that a longer run would decide. `end` is in microseconds. */
export function listOpenWaits(
  history: readonly HistoryEvent[],
  end: number,
  trial: Trial,
  scenario: FullScenario,
): Wait[] {
  function isStillWanted(series: Wait): boolean {
    const { first, until, kind } = series;
    const later = history.filter(
      (event) => event.client === first.client && event.kind !== "invoke" && event.at > until,
    );
    // Any later result is a refusal that the scenario expects, or belongs to another kind.
    const isAnswered = later.some(
      ({ operation }) => kind === undefined || kindOfOperation(operation) === kind,
    );
    if (isAnswered || later.length >= mostOtherOperations) return false;
    const goesOn = hasMoreWork(first.client, history, trial.options.workload);
    if (until < 1000 * trial.calmAtMs) return goesOn && kind === undefined;
    return goesOn || isTelling(series);
  }
  return listWaits(history, end, trial, scenario).filter(
    (wait) => wait.isOpen && (wait.unsuccessful === 0 || isStillWanted(wait)),
  );
}

/** Whether a generated client would begin another operation. */
export function hasMoreWork(
  client: string,
  history: readonly HistoryEvent[],
  workload: Workload | undefined,
): boolean {
  if (!workload || workload.client) return false;
  const begun = history.filter((event) => event.client === client && event.kind === "invoke");
  return begun.length < workload.operations;
}

/** Whether the run ends while generated clients are still at work. */
export const hasWorkingClients = ({ options, history }: Run, { options: { workload } }: Trial): boolean =>
  options.clients.some((client) => hasMoreWork(client, history, workload));
