/** Finds what to press for a play that a reader has made. */
import { keepRunning, type Offer, waitingIn } from "../game/offers.ts";
import { outcomeOf, type Played, type Position, positionOf, startOf } from "../game/position.ts";
import { offersAt } from "../game/step-offers.ts";
import { firstOpenStep, restingStep, turnsAfter } from "../game/timing.ts";
import type { Turn } from "../scene/story/change.ts";
import { pressesFor } from "./script.ts";

/**
 * The script of a won position, in the notation of `goal.solution`. A reader can move at instants that no script names, so it plays
 * the script again, and returns null unless that wins too.
 * @param play simulates the run after some turns; null if they are refused
 */
export async function scriptOf(
  won: Position,
  play: (turns: readonly Turn[]) => Promise<Played | null>,
): Promise<string[] | null> {
  const script: string[] = [];
  let position = startOf(won.original);
  for (const turn of won.turns) {
    const choice = choiceFor(position, turn);
    if (choice === null) return null;
    const turns = turnsAfter(position, choice.offer);
    const played = await play(turns);
    if (played === null) return null;
    script.push(...pressesFor(position, choice.step, choice.offer));
    position = positionOf(won.original, turns, played);
  }
  return outcomeOf(position) === "won" ? script : null;
}

type Choice = { readonly step: number; readonly offer: Offer };

/** The offer that repeats a turn with the fewest presses, or else the one with its name that is nearest in time. */
function choiceFor(position: Position, turn: Turn): Choice | null {
  const resting = restingStep(position);
  if (turn.name === keepRunning) {
    const offer = waitingIn(position);
    return offer && { step: resting, offer };
  }
  const open = [...position.story.steps.keys()].slice(firstOpenStep(position));
  const distanceOf = ({ offer }: Choice) => Math.abs(offer.now.micros - turn.now.micros);
  let nearest: Choice | null = null;
  for (const step of open.sort((a, b) => Math.abs(a - resting) - Math.abs(b - resting))) {
    const offer = offersAt(position, step).find(({ name }) => name === turn.name);
    if (offer === undefined || offer.reason !== null) continue;
    const choice = { step, offer };
    if (effectsOf(offer) === effectsOf(turn)) return choice;
    if (nearest === null || distanceOf(choice) < distanceOf(nearest)) nearest = choice;
  }
  return nearest;
}

const effectsOf = ({ edits }: Offer | Turn) => JSON.stringify(edits.map(({ edit }) => edit));
