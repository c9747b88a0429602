/** Finds the step and the offer that a script names. */
import { once, plainCount, withoutNodes } from "@lightcone/base";
import { isOffLink, notate, notation } from "@lightcone/diagrams/game";
import { instantAt, messageName } from "@lightcone/diagrams/scene";
import { listCallLosses, loseUnsyncedWrites } from "@lightcone/opponent/plays/crash-losses";
import { buttonsAt, menuAt, type Offer, waitingIn } from "./rules/offers.ts";
import { firstOpenStep, restingStep } from "./rules/timing.ts";
import { offersAt } from "./rules/step-offers.ts";
import type { Position } from "./rules/position.ts";
import { parseMove, type TimedMove } from "./script-moves.ts";
import { nameCallLoss } from "./name-turns.ts";

export type Choice = { readonly step: number; readonly offer: Offer };

const MAX_LISTED = 12;

/**
 * Returns the reason if the position has no such move.
 * @param chosen the step to which "Next" and "Back" have led
 */
export function findMove(position: Position, entry: string, chosen?: number): Choice | string {
  const timed = parseMove(entry, position.original);
  const moment = findStep(position, timed) ?? chosen;
  if (typeof moment === "string") return moment;
  const step = moment ?? restingStep(position);
  if (timed.move === notation.keepRunning) {
    const offer = waitingIn(position);
    return offer === null ? "The run has settled." : { step, offer };
  }
  const nth = (timed.sent ?? timed.received) === undefined ? timed.nth : undefined;
  const offers = offersAt(position, step);
  const called = nth === undefined ? filterByName(offers, timed.move) : [];
  // A name without nodes may also fit a later message, on the link to which the goal limits its faults.
  const offer = called.find(
    ({ envelope }) => envelope === undefined || !isOffLink(position.execution, envelope),
  );
  if (offer !== undefined) return { step, offer };
  return (
    findMessageMove(position, timed.move, nth, moment ?? firstOpenStep(position)) ??
    findCallLoss(position, timed, step) ??
    `Step ${step + 1} offers ${formatNames(offers) || "no move"}.`
  );
}

/** The first offer, from a step on, to lose or delay the named message. Undefined if the text names no message. */
function findMessageMove(
  position: Position,
  text: string,
  nth: number | undefined,
  first: number,
): Choice | string | undefined {
  const named = filterByName(listMessageMoves(position), text);
  if (named.length === 0)
    return nth === undefined
      ? undefined
      : "`@nth` counts messages, but the move names no message of this run.";
  if (nth !== undefined && nth > named.length) return explainTooFew(named.length);
  const wanted = nth === undefined ? named : [named[nth - 1]!];
  const names = new Map(wanted.map(({ envelope, name }) => [envelope, name]));
  let disabled: Choice | undefined;
  for (let step = first; step < position.story.steps.length; step++)
    for (const offer of offersAt(position, step)) {
      if (names.get(offer.envelope ?? -1) !== offer.name) continue;
      if (offer.reason === null) return { step, offer };
      disabled ??= { step, offer };
    }
  return disabled ?? `No menu offers that from step ${first + 1} on.`;
}

/** The opponent's form of a crash that loses calls. They are in flight only briefly, so its time is exact and need not be that of a step. */
function findCallLoss(position: Position, { move, atMs }: TimedMove, step: number): Choice | undefined {
  const { staging, story } = position;
  const micros = atMs === undefined ? undefined : Math.round(atMs * 1_000);
  const now = micros === undefined ? story.steps[step]! : { ...instantAt(staging.layout, micros), micros };
  const nodes = staging.servers.map((node) => ({ kind: "node", node }) as const);
  const offers = [...buttonsAt(position, now), ...menuAt(position, now, ...nodes)].flatMap((offer) =>
    listCallLosses(position, offer).map((lost) => ({
      ...offer,
      ...nameCallLoss(position, { ...offer, edits: offer.edits.map(loseUnsyncedWrites) }, lost),
    })),
  );
  const [offer] = filterByName(offers, move);
  return offer && { step, offer };
}

/** The step of a move's moment, or the reason why there is none. Undefined if the move names no moment. */
function findStep(
  position: Position,
  { sent, received, atMs, nth = 1 }: TimedMove,
): number | string | undefined {
  if (atMs !== undefined) {
    const step = position.story.steps.findIndex(
      ({ micros }) => Math.floor(micros) >= Math.round(atMs * 1_000),
    );
    return step === -1 ? `The scene ends before ${atMs} ms.` : step;
  }
  const name = sent ?? received;
  if (name === undefined) return undefined;
  const messages = listMessages(position);
  const named = filterByName(messages, name);
  if (named.length === 0)
    return `The run has no such message. It has ${formatNames(messages) || "none at all"}.`;
  if (nth > named.length) return explainTooFew(named.length);
  const { sentBy, deliveredBy } = position.execution.envelopes[named[nth - 1]!.envelope]!;
  const event = sent === undefined ? deliveredBy : sentBy;
  const step = position.story.steps.findIndex((_, index) => hasHappened(position, event, index));
  return step === -1 ? "The scene ends before that happens." : step;
}

export function hasHappened({ staging, story }: Position, event: number | null, step: number): boolean {
  const { ranks } = staging.layout.timetable;
  return event !== null && step >= 0 && ranks[event]! <= ranks[story.steps[step]!.event]!;
}

/** The messages of a run with their names, without the copies that the network has made. */
export const listMessages = once(({ execution, staging }: Position) =>
  execution.envelopes.flatMap(({ isCopy }, envelope) =>
    isCopy ? [] : { envelope, name: messageName(staging, envelope, notate) },
  ),
);

const listMessageMoves = once((position: Position) =>
  listMessages(position).flatMap(({ envelope, name }) =>
    (["loseMessage", "delayMessage"] as const).map((key) => ({
      envelope,
      name: notate(key, { message: name }),
    })),
  ),
);

type Named = { readonly name: string };

const stripQuotes = (text: string) => text.replaceAll(/["“”]/g, "");

/** A script may leave out quotation marks, and the nodes at the end of a name. */
function filterByName<Item extends Named>(items: readonly Item[], text: string): Item[] {
  const wanted = stripQuotes(text);
  const exact = items.filter(({ name }) => stripQuotes(name) === wanted);
  return exact.length > 0 ? exact : items.filter(({ name }) => withoutNodes(stripQuotes(name)) === wanted);
}

const formatNames = (items: readonly Named[]) =>
  [...new Set(items.map(({ name }) => stripQuotes(name)))].slice(0, MAX_LISTED).join("; ");

const explainTooFew = (count: number) => `The run has only ${plainCount(count, "such message")}.`;
