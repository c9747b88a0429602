/** Runs one trial, and checks it against the protocol's declaration. */
import { replay, type Run } from "@lightcone/simulation";
import { type SoFar, simulateUntil, type Tagged } from "@lightcone/simulation/parts";
import { dueMs, endMs, isAnsweredLate } from "./answers.ts";
import type { Declaration } from "./declaration.ts";
import { minority } from "./setting.ts";
import type { Trial } from "./trial.ts";

type Promised<State> = Pick<
  Declaration<never, State, never, never>,
  "wrong" | "readsTrace" | "reaches" | "mayBeDown"
>;

/** The run with a trace. A run without one is replayed. */
export const traced = <State>(run: Run<State>): Run<State> => (run.options.trace ? run : replay(run));

/**
 * Simulates a trial. The run ends when a property is violated, or when all requests are answered and all goals reached.
 */
export function runOf<State, Message extends Tagged, Timer extends string>(
  { reaches = [], readsTrace = false }: Promised<State>,
  { protocol, options, calmAtMs, answersWithinMs }: Trial<State, Message, Timer>,
): Run<State> {
  const { clients = 0, operations = 0 } = options.workload ?? {};
  const asked = operations * (typeof clients === "number" ? clients : clients.length);
  // Without clients and goals, only the passing of time can reveal an error.
  const leastMs = calmAtMs + (asked === 0 && reaches.length === 0 ? answersWithinMs / 10 : 0);
  const isAnswered = (history: SoFar["history"]): boolean =>
    history.length >= 2 * asked &&
    2 * history.filter(({ kind }) => kind === "invoke").length === history.length;
  const isOver = ({ violations, unreached, awaited, history, timeMs }: SoFar): boolean =>
    violations.length > 0 ||
    (timeMs > leastMs &&
      awaited.length === 0 &&
      isAnswered(history) &&
      !reaches.some((name) => unreached.includes(name)));
  return simulateUntil(protocol, { ...options, trace: readsTrace }, isOver);
}

/**
 * The failure as a sentence without numbers, so that a smaller run can be recognized as the same failure; null if none.
 */
export function whatBroke<State>(
  { wrong, reaches = [], mayBeDown = minority }: Promised<State>,
  run: Run<State>,
  withinMs: number,
): string | null {
  const property = run.violations[0]?.property;
  if (property !== undefined) return `“${property}” is violated`;
  const seen = wrong?.(run) ?? null;
  if (seen !== null) return seen;
  const missed = reaches.find((name) => run.unreached.includes(name));
  if (missed === undefined && !isAnsweredLate(run, (askedAtMs) => askedAtMs + withinMs)) return null;
  // Only a run with a trace knows when the last fault ended.
  const due = dueMs(traced(run) as Run, withinMs, mayBeDown);
  if (due === null) return null;
  if (missed !== undefined && due(0) <= endMs(run)) return `“${missed}” was never reached`;
  return isAnsweredLate(run, due) ? "a request was not answered in time" : null;
}
