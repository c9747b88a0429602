/** The moves that a play offers at its cursor. The bar and the menus list them, and `presses.ts` makes them. */
import { buttonsAt, menuAt, messageMenu, type Offer, pausesAt, waitingIn } from "@lightcone/games/rules";
import type { Thing } from "@lightcone/diagrams/game";
import { type Instant, panelAt } from "@lightcone/diagrams/scene";
import type { Play } from "./play.ts";
import { isPlayedByOpponent, panelAtCursor, type Scene, sceneOf } from "./scene.ts";

export function instantOfStep({ story, positions }: Scene, panel: number, step: number): Instant {
  const position = positions[panel]!;
  if (step === story.steps.length - 1) return position.story.steps.at(-1)!;
  return panelAt(story, { step, micros: story.steps[step]!.micros }, position.staging, panel).now;
}

/** A game's move takes effect at the chosen step. Without one, that is the start, or the end after an earlier move. */
function instantOfMove(play: Play, panel: number): Instant {
  const scene = sceneOf(play);
  const resting = play.changes?.panel === panel ? scene.story.steps.length - 1 : 0;
  return instantOfStep(scene, panel, play.cursor.chosen ?? resting);
}

export function buttonsOf(play: Play): Offer[] {
  const [position, other] = sceneOf(play).positions;
  const hasButtons = other === undefined && position!.original.execution.appearance?.moves !== undefined;
  return hasButtons ? buttonsAt(position!, instantOfMove(play, 0)) : [];
}

/** Whether the reader can let the run go on beyond its end. */
export function canGoOn(play: Play): boolean {
  const { positions, runsOn, isGame } = sceneOf(play);
  if (isPlayedByOpponent(play) || (play.changes === null && !(runsOn && isGame))) return false;
  return waitingIn(positions[play.changes?.panel ?? 0]!) !== null;
}

export function menuOf(play: Play, panel: number, target: Thing): readonly Offer[] {
  const scene = sceneOf(play);
  const position = scene.positions[panel];
  if (position === undefined) return [];
  const now = scene.isGame ? instantOfMove(play, panel) : panelAtCursor(scene, play.cursor, panel).now;
  if (target.kind === "message") {
    // A press may have waited for an answer, whose run no longer has the message.
    const isInRun = target.envelope < position.execution.envelopes.length;
    return isInRun ? messageMenu(position, now, target.envelope) : [];
  }
  const items = menuAt(position, now, target);
  return scene.positions.length === 1 ? items : [...items, ...pausesAt(position, now, target)];
}
