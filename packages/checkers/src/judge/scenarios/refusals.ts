/** Finds the refusals that a correct service may give. They say nothing about its progress. */
import type { AnySpecification, Outcome } from "@lightcone/histories";
import type { HistoryEvent, Value } from "@lightcone/simulation";
import { kindOfOperation } from "@lightcone/simulation/parts";
import type { FullScenario } from "./options.ts";

/** The history without the refusals that the scenario allows, and those whose condition did not hold. Silence is not a refusal. */
export function withoutExpectedRefusals(
  history: readonly HistoryEvent[],
  scenario: FullScenario,
): readonly HistoryEvent[] {
  const { specification } = scenario;
  const refusals = history.filter(({ kind }) => kind === "fail");
  if (refusals.length === 0) return history;
  const expected = specification ? refusedByCondition(history, specification) : new Set();
  for (const { id, operation } of refusals) if (mayBeRefused(operation, scenario)) expected.add(id);
  for (const { kind, id } of history) if (kind === "ok") expected.delete(id);
  return history.filter(({ id }) => !expected.has(id));
}

/**
 * The operations by which coverage is judged. If a kind may be refused, its refusal shows that the service answers, as a
 * success would. That excuses earlier silence, and waits that the end of the run cut short.
 */
export function withoutExcusedOperations(
  history: readonly HistoryEvent[],
  scenario: FullScenario,
): readonly HistoryEvent[] {
  const ends = new Map<string, HistoryEvent>();
  const refusedAt = new Map<string, number>();
  for (const event of history) {
    if (!mayBeRefused(event.operation, scenario)) continue;
    ends.set(event.id, event);
    if (event.kind === "fail") refusedAt.set(kindOfOperation(event.operation), event.at);
  }
  return withoutExpectedRefusals(history, scenario).filter(({ id }) => {
    const end = ends.get(id);
    if (!end || end.kind === "ok") return true;
    const latest = refusedAt.get(kindOfOperation(end.operation));
    const isAnswered = latest !== undefined && (end.kind === "invoke" || end.at <= latest);
    return scenario.progress !== false && !isAnswered;
  });
}

/** The kinds of operation that may be refused, and that had refusals but no success from this time on. */
export function onlyRefusedSince(
  at: number,
  history: readonly HistoryEvent[],
  scenario: FullScenario,
): Set<string> {
  const late = history.filter((event) => event.at >= at && mayBeRefused(event.operation, scenario));
  const kinds = new Set<string>();
  for (const { kind, operation } of late) if (kind === "fail") kinds.add(kindOfOperation(operation));
  for (const { kind, operation } of late) if (kind === "ok") kinds.delete(kindOfOperation(operation));
  return kinds;
}

/** A route includes the routes below it. */
export const mayBeRefused = (operation: Value, { mayRefuse = [] }: FullScenario): boolean =>
  mayRefuse.some((kind) => `${kindOfOperation(operation)}/`.startsWith(`${kind}/`));

/**
 * The ids of refused operations that could not have taken effect, such as a `cas` with another value, or the `acquire` of a
 * lock that is held. Clients compete for such operations, so a refusal also counts if one of its kind succeeds later.
 */
function refusedByCondition(history: readonly HistoryEvent[], specification: AnySpecification): Set<string> {
  const parts = new Map<string, Estimate>();
  const ids = new Set<string>();
  const conditional = new Set<string>();
  for (const event of history) {
    const { kind, id, operation } = event;
    if (kind !== "ok" && kind !== "fail") continue;
    const name = specification.partition?.(operation) ?? "";
    const part = parts.get(name) ?? { state: specification.initial, early: [] };
    parts.set(name, kind === "ok" ? after(part, event, specification) : part);
    if (kind === "ok" || !isWithoutEffect(specification, operation, part.state)) continue;
    ids.add(id);
    conditional.add(kindOfOperation(operation));
  }
  const succeedsLater = new Set<string>();
  for (const { kind, id, operation } of history.toReversed()) {
    const name = kindOfOperation(operation);
    if (kind === "ok" && conditional.has(name)) succeedsLater.add(name);
    if (kind === "fail" && succeedsLater.has(name)) ids.add(id);
  }
  return ids;
}

/** The state after the successes in the order of their replies. A reply is `early` if it overtook the one that enabled it. */
type Estimate = { readonly state: unknown; readonly early: readonly HistoryEvent[] };

/** Only concurrent operations overtake each other, so few can be early at once. */
const mostEarly = 16;

function after(estimate: Estimate, success: HistoryEvent, specification: AnySpecification): Estimate {
  let { state } = estimate;
  const early: HistoryEvent[] = [];
  for (const event of [success, ...estimate.early]) {
    const outcome = outcomeOf(specification, state, event.operation, event.result);
    if (outcome) state = outcome.state;
    else early.push(event);
  }
  return { state, early: early.slice(0, mostEarly) };
}

const outcomeOf = (
  specification: AnySpecification,
  state: unknown,
  operation: Value,
  result?: Value,
): Outcome<unknown> | undefined => [specification.step(state, operation, result) ?? []].flat()[0];

/** A read has no effect either, but a service must answer it. A write has no result, even if it changes nothing. */
function isWithoutEffect(specification: AnySpecification, operation: Value, state: unknown): boolean {
  const outcome = outcomeOf(specification, state, operation);
  if (outcome === undefined) return true;
  const isRead =
    specification.isRead?.(operation, undefined) ?? /^(?:read|get)/.test(kindOfOperation(operation));
  return !isRead && outcome.state === state && (outcome.result ?? null) !== null;
}
