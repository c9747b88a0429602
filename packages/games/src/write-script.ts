/** Finds what to press for a play that a reader has made. */
import { notation, type Turn } from "@lightcone/diagrams/game";
import { firstOpenStep, restingStep, turnsAfter } from "./rules/timing.ts";
import { type Offer, waitingIn } from "./rules/offers.ts";
import { offersAt } from "./rules/step-offers.ts";
import { outcomeOf, type Played, type Position, positionOf, startOf } from "./rules/position.ts";
import type { Choice } from "./find-move.ts";
import { nameMove, serializeEdits } from "./name-move.ts";

/**
 * The script of a won position, in the notation of `goal.solution`. A reader can move at instants that no script names, so it plays
 * the script again, and returns null unless that wins too.
 * @param play simulates the run after some turns; null if they are refused
 */
export async function writeScript(
  won: Position,
  play: (turns: readonly Turn[]) => Promise<Played | null>,
): Promise<string[] | null> {
  const script: string[] = [];
  let position = startOf(won.original);
  for (const turn of won.turns) {
    const choice = findChoice(position, turn);
    if (choice === null) return null;
    const turns = turnsAfter(position, choice.offer);
    const played = await play(turns);
    if (played === null) return null;
    script.push(...nameMove(position, choice));
    position = positionOf(won.original, turns, played);
  }
  return outcomeOf(position) === "won" ? script : null;
}

/** The offer that repeats a turn, or else the fitting one that is nearest in time. */
export function findChoice(
  position: Position,
  turn: Turn,
  fits = ({ name }: Offer) => name === turn.name,
): Choice | null {
  const resting = restingStep(position);
  if (turn.name === notation.keepRunning) {
    const offer = waitingIn(position);
    return offer && { step: resting, offer };
  }
  const open = [...position.story.steps.keys()].slice(firstOpenStep(position));
  const measureDistance = ({ offer }: Choice) => Math.abs(offer.now.micros - turn.now.micros);
  let nearest: Choice | null = null;
  // An early step leaves all later ones open for the next move.
  const isAtRest = position.story.steps[resting]!.micros <= turn.now.micros;
  for (const step of isAtRest ? [resting, ...open] : open)
    for (const offer of offersAt(position, step)) {
      if (offer.reason !== null || !fits(offer)) continue;
      const choice = { step, offer };
      if (serializeEdits(offer) === serializeEdits(turn)) return choice;
      if (nearest === null || measureDistance(choice) < measureDistance(nearest)) nearest = choice;
    }
  return nearest;
}
