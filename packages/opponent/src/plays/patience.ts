/** Recognizes clients that wait in vain. If the opponent's delays and pauses are the reason, no code can be blamed for it. */
import { readPatienceTimer } from "@lightcone/base";
import { movesIn } from "@lightcone/contract/moves";
import type { Execution } from "@lightcone/simulation";
import { timerEnds } from "@lightcone/simulation/parts";
import { struckBy } from "../rules/messages.ts";
import type { Play } from "./play.ts";

/** Its ends are in microseconds. */
type Span = { readonly from: number; readonly to: number };

/** A request whose client has stopped waiting. Its span ends there. */
type AbandonedRequest = Span & {
  readonly id: unknown;
  /** When its answer arrives all the same, if the run has one. */
  readonly answeredAt: number | undefined;
};

/** @param plain the run without a move, whose own unanswered requests excuse nothing */
export function outlastsPatience(play: Play, plain: Execution): boolean {
  const holdups = listHoldups(play);
  if (holdups.length === 0) return false;
  const expected = listAbandonedRequests(plain);
  return listAbandonedRequests(play.execution)
    .filter(({ id }) => !expected.some((other) => other.id === id))
    .some((request) => isHeldUp(request, holdups));
}

/** Whether a client has given up, or still waits at the end. */
export const hasUnansweredRequest = (execution: Execution): boolean =>
  listAbandonedRequests(execution).length > 0 ||
  timerEnds(execution).some(
    ({ outcome }, timer) => outcome === "pending" && isPatience(execution, execution.timers[timer]!),
  );

const isPatience = (
  { nodes, clients }: Execution,
  { node, name }: { node: number; name: string | undefined },
) => node >= nodes.length - clients && readPatienceTimer(name ?? "") !== undefined;

/** Either a holdup still lasts when the client gives up, or the answer would have been in time without all of them. */
function isHeldUp({ from, to, answeredAt }: AbandonedRequest, holdups: readonly Span[]): boolean {
  if (holdups.some((holdup) => holdup.from < to && to <= holdup.to)) return true;
  if (answeredAt === undefined) return false;
  const held = holdups
    .map((holdup) => Math.min(holdup.to, answeredAt) - Math.max(holdup.from, from))
    .reduce((sum, overlap) => sum + Math.max(0, overlap), 0);
  return answeredAt - held < to;
}

function listHoldups({ turns, execution }: Play): Span[] {
  return movesIn(turns).flatMap(({ now, edits }) =>
    edits.flatMap(({ edit }) => {
      if (edit.kind !== "delay" && edit.kind !== "pause") return [];
      // A move takes effect a microsecond after its moment.
      const from = edit.kind === "pause" ? now.micros + 1 : struckBy(execution, edit)?.sentAt;
      return from === undefined ? [] : { from, to: from + edit.forMs * 1_000 };
    }),
  );
}

/** A client that repeats its request has not given up yet. */
function listAbandonedRequests(execution: Execution): AbandonedRequest[] {
  const { events, envelopes, messages } = execution;
  const select = (type: string) =>
    envelopes.flatMap((envelope) => {
      const fields = Object(messages[envelope.message]);
      return fields.type === type ? { ...envelope, id: fields.id as unknown } : [];
    });
  const requests = select("Request");
  const replies = select("Reply");
  return events.flatMap(({ node, timer, setBy, at }, event) => {
    if (!isPatience(execution, { node, name: timer })) return [];
    const request = requests.find(({ sentBy }) => sentBy === setBy);
    if (request === undefined) return [];
    const tries = requests.filter(({ from, id }) => from === node && id === request.id);
    if (tries.some(({ sentBy }) => sentBy === event)) return [];
    const reply = replies.find(
      ({ to, id, arrivesAt }) => to === node && id === request.id && (arrivesAt ?? 0) >= at,
    );
    return { id: request.id, from: tries[0]!.sentAt, to: at, answeredAt: reply?.arrivesAt ?? undefined };
  });
}
