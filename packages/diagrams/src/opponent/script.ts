/** Plays in the notation of `goal.solution`: the texts of buttons and of the items of menus. */
import type { PlayStep } from "@lightcone/simulation";
import { keepRunning, type Offer, waitingIn } from "../game/offers.ts";
import { outcomeOf, type Position } from "../game/position.ts";
import { offersAt } from "../game/step-offers.ts";
import { restingStep } from "../game/timing.ts";
import type { Table } from "./table.ts";

/** A position, and what to press for it. */
export type Play = { readonly position: Position; readonly script: readonly string[] };

/**
 * Follows a script until it ends or the game does. `problem` says why it could not go on. The run must already have the
 * script's values of inputs.
 */
export function follow(
  table: Table,
  steps: readonly PlayStep[],
  onMove?: (play: Play) => void,
): Play & { readonly problem: string | null } {
  const script: string[] = [];
  let position = table.start;
  let step = restingStep(position);
  const stuck = (text: string, reason: string) => ({
    position,
    script,
    problem: `“${text}” is impossible. ${reason}`,
  });
  for (const text of steps.filter((one) => typeof one === "string")) {
    if (["won", "threw"].includes(outcomeOf(position))) break;
    if (text === "Next" || text === "Back") {
      step += text === "Next" ? 1 : -1;
      if (position.story.steps[step] === undefined) return stuck(text, "The scene has no such step.");
    } else {
      const offer = offerCalled(position, step, text);
      const next = typeof offer === "string" ? offer : table.move(position, offer);
      if (typeof next === "string") return stuck(text, next);
      position = next;
      onMove?.({ position, script: [...script, text] });
      step = restingStep(position);
    }
    script.push(text);
  }
  return { position, script, problem: null };
}

const withoutQuotes = (text: string) => text.replaceAll(/["“”]/g, "");

const MOST_LISTED = 12;

/** A script may leave out quotation marks, and the nodes at the end of a name. */
function offerCalled(position: Position, step: number, text: string): Offer | string {
  if (text === keepRunning) return waitingIn(position) ?? "The run has settled.";
  const offers = offersAt(position, step);
  const wanted = withoutQuotes(text);
  const found =
    offers.find(({ name }) => withoutQuotes(name) === wanted) ??
    offers.find(({ name }) => withoutQuotes(name).replace(/^(.*) (?:from|between) .*$/, "$1") === wanted);
  if (found !== undefined) return found;
  const names = [...new Set(offers.map(({ name }) => withoutQuotes(name)))];
  return `Step ${step + 1} offers ${names.slice(0, MOST_LISTED).join("; ") || "no move"}.`;
}

/** What to press for an offer at a step. */
export function pressesFor(position: Position, step: number, { name }: Offer): string[] {
  const distance = step - restingStep(position);
  return [...Array<string>(Math.abs(distance)).fill(distance > 0 ? "Next" : "Back"), name];
}
