/** Compares the menus of a position's messages with the moves that solutions and the opponent have. */
import { firstOpenStep, messageMenu, offersAt, turnsAfter } from "../src/rules.ts";
import { expect } from "vitest";
import { serializeEdits } from "../src/name-move.ts";

const isPossible = ({ reason }) => reason === null;

/** The possible moves in the menus of all messages, for a reader who has chosen a step. */
export const tapsAt = (position, step) =>
  position.execution.envelopes
    .flatMap((_, envelope) => messageMenu(position, position.story.steps[step], envelope))
    .filter(isPossible);

/** Returns the number of moves that it has compared. */
export function checkTaps(position): number {
  const steps = [...position.story.steps.keys()];
  const first = firstOpenStep(position);
  const offered = steps.map((step) =>
    offersAt(position, step).filter((offer) => offer.envelope !== undefined && isPossible(offer)),
  );
  const itemOf = ({ name, envelope }) => `${name} #${envelope}`;
  const resultOf = (offer) =>
    `${itemOf(offer)} ${serializeEdits(offer)} ${turnsAfter(position, offer).at(-1).until}`;
  const turnOf = (offer) => `${itemOf(offer)} ${JSON.stringify([offer.now, offer.edits])}`;
  const turns = new Set(offered.flat().map(turnOf));
  const open = offered.slice(first).flat();
  const earliest = new Map(open.toReversed().map((offer) => [itemOf(offer), turnOf(offer)]));
  for (const step of steps) {
    const taps = tapsAt(position, step);
    const items = new Set(taps.map(itemOf));
    const results = new Set(taps.map(resultOf));
    const { event } = position.story.steps[step];
    const isAtStep = ({ now, envelope }) =>
      now.event === event && position.execution.envelopes[envelope].sentBy <= event;
    const isLate = (tap) => !isAtStep(tap) && (earliest.get(itemOf(tap)) ?? turnOf(tap)) !== turnOf(tap);
    expect({
      step,
      invented: taps.map(turnOf).filter((turn) => !turns.has(turn)),
      unreachable: [...earliest.keys()].filter((item) => !items.has(item)),
      late: taps.filter(isLate).map(turnOf),
      changed: (step < first ? [] : offered[step]).map(resultOf).filter((result) => !results.has(result)),
    }).toEqual({ step, invented: [], unreachable: [], late: [], changed: [] });
  }
  return earliest.size;
}
