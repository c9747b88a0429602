/** Lets a run go on until its timers have fired and its messages have arrived. */
import { horizonOf, notation, outcomeOf, type Position, type Turn } from "@lightcone/diagrams/game";
import { isCut, timerEnds } from "@lightcone/diagrams/scene";
import type { Execution } from "@lightcone/simulation";
import { guestPatienceMs } from "@lightcone/simulation/parts";
import { expectedSteadyAt, isSteady } from "./steady.ts";
import type { Table } from "./table.ts";

export type Patience = {
  /** A run with this many events is not extended again. */
  readonly events: number;
  /** The same limit while a long timeout runs beside busier timers. */
  readonly eventsForTimeout: number;
};

/** The same play with a later end. A run that only repeats itself counts as settled, unless a clock can change a node's mind. */
export function settle(
  table: Table,
  played: Position,
  { events, eventsForTimeout }: Patience,
  { hasClocks, endsWhenSteady = false }: { readonly hasClocks: boolean; readonly endsWhenSteady?: boolean },
): Position {
  let position = played;
  while (!isDecided(position)) {
    const { execution, turns } = position;
    const last = turns.at(-1) ?? waitingTurn(execution);
    const pending = pendingIn(execution);
    const halfway = (last.now.micros + last.until) / 2;
    if (execution.total >= (pending.some(({ since }) => since < halfway) ? eventsForTimeout : events)) break;
    if (pending.length === 0 || (!hasClocks && onlyRepeats(execution, pending, last))) break;
    if (endsWhenSteady && isSteady(execution, pending, turns)) break;
    const next = Math.min(...pending.map(({ at }) => at));
    // A request may come at midnight, and an endless timer need not run for a second day.
    const start = Math.max(last.now.micros, endsWhenSteady ? latestRequestAt(execution) : 0);
    // Each extension simulates from the beginning, so one that suffices is cheaper than several.
    const aim = endsWhenSteady ? expectedSteadyAt(execution, start) : 0;
    const until = Math.max(next + horizonOf(table.start), 2 * last.until - start, aim);
    if (until > Number.MAX_SAFE_INTEGER) break;
    const longer = table.after([...turns.slice(0, -1), { ...last, until }]);
    if (isCut(longer.execution)) break;
    position = longer;
  }
  return position;
}

const latestRequestAt = ({ envelopes, nodes, clients }: Execution): number =>
  envelopes.findLast(({ from }) => from >= nodes.length - clients)?.sentAt ?? 0;

/** A win by the outcome may not last. */
function isDecided(position: Position): boolean {
  const outcome = outcomeOf(position);
  if (outcome === "won") return !position.execution.appearance?.goal?.isJudgedAtEnd;
  return outcome === "threw" || outcome === "unjudged";
}

const waitingTurn = ({ endedAt }: Execution): Turn => ({
  name: notation.keepRunning,
  now: { micros: 0, event: 0 },
  edits: [],
  until: endedAt,
});

/** An event that is still to come. Equal causes have the same effect on equal states. */
type Pending = { readonly since: number; readonly at: number; readonly cause: string };

const timerCause = (node: number, name: string | undefined) => `timer ${node} ${name}`;
const messageCause = ({ from, to, message }: Execution["envelopes"][number]) => `${from} ${to} ${message}`;

/** A client without a patience of its own waits forever, so its timer does not count. */
export function pendingIn(execution: Execution): Pending[] {
  const { timers, envelopes, nodes, clients } = execution;
  const ends = timerEnds(execution);
  const running = timers.filter(({ node, setAt, dueAt }, timer) => {
    const isEndless = node >= nodes.length - clients && dueAt - setAt === guestPatienceMs * 1_000;
    return ends[timer]!.outcome === "pending" && !isEndless;
  });
  const traveling = envelopes.filter(({ fate, arrivesAt }) => fate === "pending" && arrivesAt !== null);
  return [
    ...running.map(({ node, name, setAt, dueAt }) => ({
      since: setAt,
      at: dueAt,
      cause: timerCause(node, name),
    })),
    ...traveling.map((envelope) => ({
      since: envelope.sentAt,
      at: envelope.arrivesAt!,
      cause: messageCause(envelope),
    })),
  ];
}

/** Whether each pending event has already happened since the last move and the last change of a state. */
function onlyRepeats({ events, envelopes }: Execution, pending: readonly Pending[], last: Turn): boolean {
  const changed = events.findLastIndex(({ at, before, after }) => before !== after || at <= last.now.micros);
  const causes = events
    .slice(changed + 1)
    .map(({ node, timer, envelope }) =>
      envelope === undefined ? timerCause(node, timer) : messageCause(envelopes[envelope]!),
    );
  return pending.every(({ cause }) => causes.includes(cause));
}
