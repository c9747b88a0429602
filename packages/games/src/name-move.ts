/** Writes a move for a script. Its name does not depend on the number of captions. */
import { notation } from "@lightcone/diagrams/game";
import type { Offer } from "./rules/offers.ts";
import type { Position } from "./rules/position.ts";
import { restingStep } from "./rules/timing.ts";
import { type Choice, findMove, hasHappened, listMessages } from "./find-move.ts";

/** The simplest entry by which `findMove` finds this choice again. */
export function nameMove(position: Position, choice: Choice): string[] {
  const { step, offer } = choice;
  const distance = step - restingStep(position);
  if (distance === 0 && offer.envelope === undefined) return [offer.name];
  for (const entry of proposeEntries(position, choice)) {
    const found = findMove(position, entry);
    if (typeof found !== "string" && isSameMove(found.offer, offer)) return [entry];
  }
  // Only their order distinguishes steps that have the same time and no messages.
  return [
    ...Array<string>(Math.abs(distance)).fill(distance > 0 ? notation.next : notation.back),
    offer.name,
  ];
}

function* proposeEntries(position: Position, { step, offer }: Choice): Generator<string> {
  const move = offer.name;
  const { micros, subject } = position.story.steps[step]!;
  const timed = `${move} @${Math.floor(micros) / 1_000}ms`;
  if (offer.envelope !== undefined) {
    const { nth } = identify(position, offer.envelope);
    if (nth === 1) yield move;
    yield `${move} @nth ${nth}`;
    yield `${timed} @nth ${nth}`;
    return;
  }
  if (step === 0) yield timed;
  const isNew = (event: number | null) =>
    hasHappened(position, event, step) && !hasHappened(position, event, step - 1);
  // A reader recognizes the step by the event of its caption, or else by its latest one.
  const [best] = position.execution.envelopes
    .flatMap(({ isCopy, sentBy, deliveredBy }, envelope) => [
      ...(!isCopy && isNew(sentBy) ? [{ envelope, event: sentBy, key: "sent" }] : []),
      ...(!isCopy && isNew(deliveredBy) ? [{ envelope, event: deliveredBy!, key: "received" }] : []),
    ])
    .sort((a, b) => Number(b.event === subject) - Number(a.event === subject) || b.event - a.event);
  if (best !== undefined) {
    const { name, nth } = identify(position, best.envelope);
    yield `${move} @${best.key} ${name}${nth > 1 ? ` @nth ${nth}` : ""}`;
  }
  yield timed;
}

function identify(position: Position, envelope: number): { name: string; nth: number } {
  const messages = listMessages(position).filter((message) => message.envelope <= envelope);
  const { name } = messages.at(-1)!;
  return { name, nth: messages.filter((message) => message.name === name).length };
}

export const serializeEdits = ({ edits }: Pick<Offer, "edits">): string =>
  JSON.stringify(edits.map(({ edit }) => edit));

const isSameMove = (a: Offer, b: Offer) =>
  a.now.micros === b.now.micros && serializeEdits(a) === serializeEdits(b);
