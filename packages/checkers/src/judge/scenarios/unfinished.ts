/**
 * Lets clients come back to the operations that the faults have left unfinished. A service may serve every new key, and
 * refuse an interrupted one forever.
 */
import type { HistoryEvent, Run, Value } from "@lightcone/simulation";
import { type Ending, kindOfOperation } from "@lightcone/simulation/parts";
import type { FullScenario } from "./options.ts";
import { mayBeRefused } from "./refusals.ts";
import { type Trial, withClients } from "./trial.ts";

/** These ask a client to come back later. */
const temporaryStatuses = new Set([408, 423, 425, 429, 503]);

/** A conflict may mean "in progress" as well as "this seat is taken". Any other refusal is final. */
const conflict = 409;

/** A trial whose clients repeat operations, and the time at which the last one was left unfinished. */
type Repeating = { readonly trial: Trial; readonly lastMs: number };

/** Null if this run of the trial has left nothing unfinished, or if its clients repeat already. */
export function planRepeats(
  { history, protocol }: Pick<Run, "history" | "protocol">,
  trial: Trial,
  scenario: FullScenario,
): Repeating | null {
  if (trial.options.workload?.repeats || !mayRepeat(trial, scenario)) return null;
  const { calmAtMs, options } = trial;
  const { timeoutMs } = options.workload!;
  const failures = history.filter(
    ({ kind, operation }) => (kind === "info" || kind === "fail") && !mayBeRefused(operation, scenario),
  );
  if (failures.length === 0) return null;
  const usual = scenario.listUsualRefusals!();
  const starts = new Map(history.filter(({ kind }) => kind === "invoke").map(({ id, at }) => [id, at]));
  const wasRetried = ({ id, at }: HistoryEvent) => at - starts.get(id)! >= 1000 * timeoutMs;
  const isUnusual = (event: HistoryEvent) => event.kind === "info" || !usual.has(nameRefusal(event));
  const open = failures.filter((event) => isUnusual(event) || wasRetried(event));
  // A busy service refuses some retries in every run. Only a property may need those to be repeated.
  if (!(protocol.eventually ? open.length > 0 : open.some(isUnusual))) return null;
  const undisturbed = failures.filter(
    (event) => starts.get(event.id)! > 1000 * calmAtMs && !wasRetried(event),
  );
  const finalConflicts = usual.union(new Set(undisturbed.map(nameRefusal)));
  function isUnfinished(given: unknown, { outcome, result, status }: Ending, isRetry: boolean): boolean {
    const operation = given as Value;
    if (mayBeRefused(operation, scenario)) return false;
    if (outcome !== "fail") return outcome === "info";
    const name = nameRefusal({ operation, result: result as Value });
    if (status === conflict) return !finalConflicts.has(name);
    return temporaryStatuses.has(status!) && (isRetry || !usual.has(name));
  }
  // A client repeats one operation at a time, so the last one must wait for the others.
  const recoverMs = trial.recoverMs + open.length * timeoutMs;
  return {
    trial: { ...withClients(trial, { repeats: { fromMs: calmAtMs, isUnfinished } }), recoverMs },
    lastMs: Math.max(calmAtMs, Math.ceil(open.at(-1)!.at / 1000)),
  };
}

/** A script sends only its own requests, and clients without retries may ask for something that must not happen twice. */
function mayRepeat({ calmAtMs, hasOwnEnd, options: { workload } }: Trial, scenario: FullScenario): boolean {
  const { listUsualRefusals, progress, untilMs } = scenario;
  const mayGoOn = progress !== false && untilMs === undefined && !hasOwnEnd;
  const hasRetries = workload?.client === null && workload.retries > 0;
  return listUsualRefusals !== undefined && calmAtMs > 0 && mayGoOn && hasRetries;
}

/** Refusals with the same name mean the same. Their bodies may differ in an id or a time. */
export function nameRefusal({ operation, result }: Pick<HistoryEvent, "operation" | "result">): string {
  const words =
    typeof result === "number" ? result : JSON.stringify(result).replaceAll(/[\w-]*\d[\w-]*/g, "");
  return `${kindOfOperation(operation)} ${words}`;
}

export const adviseOnUnfinished = (operation: Value): string =>
  "If an interrupted attempt leaves its key claimed or locked, let that claim expire, so that a later request can take it over. " +
  `If the refusal is final, give it a status such as 422, or allow it with mayRefuse: [${JSON.stringify(kindOfOperation(operation))}].`;
