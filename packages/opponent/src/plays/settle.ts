/** Lets a run go on until its timers have fired and its messages have arrived. */
import type { Execution } from "@lightcone/simulation";
import { guestPatienceMs, isCut, timerEnds } from "@lightcone/simulation/parts";
import { measureHorizon } from "../rules/turns.ts";
import { createWaitingTurn, type OpponentTurn, type Play, type Simulator } from "./play.ts";
import { estimateQuiescenceTime, isQuiescent } from "./quiescence.ts";

export type SettleLimits = {
  /** A run with this many events is not extended again. */
  readonly events: number;
  /** The same limit while a long timeout runs beside busier timers. */
  readonly eventsForTimeout: number;
};

/** The events for which a run may go on. A play is "plain" if each move waits for the one before it. Those are few, so they get more. */
export const SETTLE_LIMITS = {
  plain: { events: 3_000, eventsForTimeout: 20_000 },
  other: { events: 100, eventsForTimeout: 100 },
  /** Checks are about the end of a run, so a timer that is still to fire gets its turn. */
  checked: { events: 100, eventsForTimeout: 3_000 },
};

type Options = {
  readonly hasClocks: boolean;
  readonly endsWhenQuiescent?: boolean;
  /** Whether a check fails, perhaps only because a wait is still open. */
  readonly isInDoubt?: boolean;
};

/** A wait of more than this share of the time since the last move is not one of many equal ones. */
const LONG_WAIT = 1 / 8;

/** The same play with a later end. A run that only repeats itself counts as settled, unless a clock can change a node's mind. */
export function settle(
  simulator: Simulator,
  played: Play,
  { events, eventsForTimeout }: SettleLimits,
  { hasClocks, endsWhenQuiescent = false, isInDoubt = false }: Options,
): Play {
  let play = played;
  while (!isDecided(play)) {
    const { execution, turns } = play;
    const last = turns.at(-1) ?? createWaitingTurn(execution.endedAt);
    const pending = listPendingEvents(execution);
    const halfway = (last.now.micros + last.until) / 2;
    const hasLongTimeout = pending.some(({ since }) => since < halfway) || (isInDoubt && hasOpenWait(play));
    const maxEvents = hasLongTimeout ? eventsForTimeout : events;
    if (execution.total >= maxEvents) break;
    if (pending.length === 0) break;
    if (!hasClocks && onlyRepeats(execution, pending, last)) break;
    if (endsWhenQuiescent && isQuiescent(execution, pending, turns)) break;
    const next = Math.min(...pending.map(({ at }) => at));
    // A request may come at midnight, and an endless timer need not run for a second day.
    const start = Math.max(last.now.micros, endsWhenQuiescent ? findLatestRequestTime(execution) : 0);
    // Each extension simulates from the beginning, so one that suffices is cheaper than several.
    const aim = endsWhenQuiescent ? estimateQuiescenceTime(execution, start) : 0;
    const until = Math.max(next + measureHorizon(simulator.start.execution), 2 * last.until - start, aim);
    if (until > Number.MAX_SAFE_INTEGER) break;
    const longer = simulator.after([...turns.slice(0, -1), { ...last, until }]);
    if (isCut(longer.execution)) break;
    play = longer;
  }
  return play;
}

/** Whether a message, a timer or a client's patience is pending that is more than a beat of a heartbeat or a loop. */
function hasOpenWait({ execution, turns }: Play): boolean {
  const span = execution.endedAt - (turns.at(-1)?.now.micros ?? 0);
  return listPendingEvents(execution).some(({ since, at }) => at - since > LONG_WAIT * span);
}

/** Whether the run has used all the events that a play can get, and still has an open wait. */
export const isUndecided = (play: Play): boolean =>
  play.execution.total >= SETTLE_LIMITS.plain.eventsForTimeout && hasOpenWait(play);

const findLatestRequestTime = ({ envelopes, nodes, clients }: Execution): number =>
  envelopes.findLast(({ from }) => from >= nodes.length - clients)?.sentAt ?? 0;

/** A win by the outcome may not last. */
const isDecided = ({ ending, execution }: Play): boolean =>
  ending === "won" ? !execution.appearance?.goal?.isJudgedAtEnd : ending !== null;

/** An event that is still to come. Equal causes have the same effect on equal states. */
type Pending = { readonly since: number; readonly at: number; readonly cause: string };

const identifyTimer = (node: number, name: string | undefined) => `timer ${node} ${name}`;
const identifyMessage = ({ from, to, message }: Execution["envelopes"][number]) => `${from} ${to} ${message}`;

/** A client without a patience of its own waits forever, so its timer does not count. */
export function listPendingEvents(execution: Execution): Pending[] {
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
      cause: identifyTimer(node, name),
    })),
    ...traveling.map((envelope) => ({
      since: envelope.sentAt,
      at: envelope.arrivesAt!,
      cause: identifyMessage(envelope),
    })),
  ];
}

/** Whether each pending event has already happened since the last move and the last change of a state. */
function onlyRepeats(
  { events, envelopes }: Execution,
  pending: readonly Pending[],
  last: OpponentTurn,
): boolean {
  const changed = events.findLastIndex(({ at, before, after }) => before !== after || at <= last.now.micros);
  const causes = events
    .slice(changed + 1)
    .map(({ node, timer, envelope }) =>
      envelope === undefined ? identifyTimer(node, timer) : identifyMessage(envelopes[envelope]!),
    );
  return pending.every(({ cause }) => causes.includes(cause));
}
