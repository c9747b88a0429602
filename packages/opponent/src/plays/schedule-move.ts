/** The ways in which the opponent can make a move: its moments, its messages and its lengths. */
import { effectOf, movesIn } from "@lightcone/contract/moves";
import type { Execution } from "@lightcone/simulation";
import { linksOf, type StoredAction } from "@lightcone/simulation/parts";
import { isTargetOf, lateMs, type MessageFault, readType, struckBy } from "../rules/messages.ts";
import { listCallLosses, loseCalls, loseUnsyncedWrites } from "./crash-losses.ts";
import { makeMove, strikeMessage } from "./make-faults.ts";
import type { OpponentMove, OpponentTurn, Play } from "./play.ts";
import { listPendingEvents } from "./settle.ts";
import { Situation } from "./situation.ts";

/** A move with its moment and its edits. */
export type ScheduledMove = Omit<OpponentTurn, "until">;

/** A move whose shorter forms must still be longer than `aboveMs`. */
export type LongestMove = { readonly scheduled: ScheduledMove; readonly aboveMs: number };

/** The search moves only at the first few of similar events, such as heartbeats: at more if they change a state. */
const MAX_SIMILAR = { idle: 1, changing: 4 };

/** A silence after which a memory may have expired, in microseconds. */
const LONG_SILENCE = 86_400_000_000;

/** Each way to make a move. The first is that of a reader who only presses the button. */
export function* scheduleMove(play: Play, move: OpponentMove, hasClocks: boolean): Generator<LongestMove> {
  const only = move.actions.length === 1 ? move.actions[0] : undefined;
  if (only?.kind === "lose" || only?.kind === "delay") {
    yield* scheduleMessageFaults(play, move, only.kind, only);
    return;
  }
  const earlier = play.turns.flatMap(({ edits }) => edits);
  const ways: ScheduledMove[] = [];
  for (const micros of new Set(chooseTimes(play, move, hasClocks))) {
    const edits = makeMove(new Situation(play.execution, micros), move, earlier);
    if (edits === null) continue;
    const scheduled = { move, now: { micros }, edits: edits.map(loseUnsyncedWrites) };
    ways.push(scheduled);
    yield { scheduled, aboveMs: 0 };
  }
  // These come last, so that a failure is shown with a move that the reader can repeat, if there is one.
  for (const way of ways)
    for (const calls of listCallLosses(play, way))
      yield { scheduled: loseCalls(play.execution, way, calls), aboveMs: 0 };
}

const findEarliestTime = ({ turns }: Play) => Math.max(0, ...movesIn(turns).map(effectOf));

function chooseTimes(play: Play, { actions }: OpponentMove, hasClocks: boolean): number[] {
  const { execution, turns } = play;
  const first = findEarliestTime(play);
  const last = Math.max(first, execution.events.at(-1)!.at);
  const ends = movesIn(turns).length === 0 ? [first, last] : [last, first];
  const events = selectDistinctEvents(execution, first).map((event) => execution.events[event]!);
  // A node notices its crash or its stall only at its own events.
  const { kind, targets } = actions[0]!;
  const target = execution.nodes.indexOf(targets[0]!);
  const isOnOneNode = actions.every((one) => one.kind !== "request" && one.targets[0] === targets[0]);
  const isLocal = target !== -1 && isOnOneNode && (kind === "crash" || kind === "pause");
  const times = events.filter(({ node }) => !isLocal || node === target).map(({ at }) => at);
  // A move takes effect a microsecond after its moment, and a stall must begin before the event that it holds up.
  if (kind === "pause") return [ends[0]!, ...times.map((at) => Math.max(first, at - 2))];
  const mayExpire = hasClocks && !isLocal && listPendingEvents(execution).length === 0;
  return [...ends, ...times, ...(mayExpire ? [last + LONG_SILENCE] : [])];
}

function* scheduleMessageFaults(
  play: Play,
  move: OpponentMove,
  kind: MessageFault,
  action: StoredAction,
): Generator<LongestMove> {
  const { execution } = play;
  const first = findEarliestTime(play);
  const senders = new Set(selectDistinctEvents(execution, first));
  const earliest = new Situation(execution, first);
  for (const [index, envelope] of execution.envelopes.entries()) {
    const { at } = execution.events[envelope.sentBy]!;
    if (at >= first && !senders.has(envelope.sentBy)) continue;
    if (!isTargetOf(execution, envelope, action) || !earliest.canStrike(envelope)) continue;
    const usualMs = kind === "delay" ? lateMs(execution, index) : 0;
    const aboveMs = move.aboveMs === undefined ? 0 : Math.max(move.aboveMs, usualMs);
    const forMs = action.forMs ?? usualMs;
    if (move.aboveMs !== undefined && forMs <= aboveMs) continue;
    const micros = Math.max(first, at);
    const edit = strikeMessage(new Situation(execution, micros), kind, envelope, forMs);
    if (edit !== null) yield { scheduled: { move, now: { micros }, edits: [{ edit }] }, aboveMs };
  }
}

/**
 * Shorter forms of a stall or a delay, given the run with its full length. They end just before and just after each event that
 * it spans. So they lie on both sides of each timer, and of a comparison of clocks whose result changes between two events.
 */
export function shortenFault({ scheduled, aboveMs }: LongestMove, execution: Execution): ScheduledMove[] {
  const { edit } = scheduled.edits[0]!;
  if (scheduled.edits.length > 1 || (edit.kind !== "pause" && edit.kind !== "delay")) return [];
  const effect = scheduled.now.micros + 1;
  const start = edit.kind === "pause" ? effect : (struckBy(execution, edit)?.sentAt ?? effect);
  const ends = selectDistinctEvents(execution, effect + 1)
    .map((event) => execution.events[event]!.at)
    .filter((time) => time < start + edit.forMs * 1_000)
    .flatMap((time) => [time - 1, time + 1])
    .filter((end) => end > Math.max(start + aboveMs * 1_000, effect));
  return [...new Set(ends)].map((end) => ({
    ...scheduled,
    edits: [{ edit: { ...edit, forMs: (end - start) / 1_000 } }],
  }));
}

/** The events from a time on, without the later ones of a series that looks alike. */
function selectDistinctEvents(execution: Execution, since: number): number[] {
  const { events, envelopes, messages } = execution;
  const { sent } = linksOf(execution);
  const classifyMessage = (envelope: number) => {
    const { from, to, message } = envelopes[envelope]!;
    return [from, to, readType(messages[message])];
  };
  const counts = new Map<string, number>();
  return events.flatMap(({ at, kind, node, envelope, before, after }, event) => {
    if (at < since) return [];
    const received = envelope === undefined ? null : classifyMessage(envelope);
    const isIdle = before === after;
    const signature = JSON.stringify([kind, node, isIdle, received, sent[event]?.map(classifyMessage)]);
    const count = (counts.get(signature) ?? 0) + 1;
    counts.set(signature, count);
    return count <= (isIdle ? MAX_SIMILAR.idle : MAX_SIMILAR.changing) ? event : [];
  });
}
