/** What each press does to a play. A press that needs the sandbox leaves a request, which `requests.ts` completes. */
import { inOneLanguage } from "@lightcone/base";
import type { ForkEdit } from "@lightcone/diagrams/executions";
import { keepsModel, type Offer, turnsAfter, waitingIn } from "@lightcone/games/rules";
import { afterButton, atStep, type Cursor, isPoster, restingAt } from "./cursor.ts";
import { buttonsOf, instantOfStep, menuOf } from "./moves.ts";
import type { Play, PlayedTurn, Press } from "./play.ts";
import { movesOf, requestKept, startAgain, withRequest, withTurns } from "./requests.ts";
import { isPlayedByOpponent, panelAtCursor, sceneOf } from "./scene.ts";
import { gameWording } from "./wording.ts";

export const isMove = ({ kind }: Press): boolean => ["button", "menu", "go on", "fault"].includes(kind);

export function applyPress(before: Play, press: Press): Play {
  const play = { ...before, notice: null, refusal: before.refusal?.isOfKeptFaults ? before.refusal : null };
  const { story, positions, isGame, initialStep } = sceneOf(play);
  switch (press.kind) {
    case "button":
      return applyMove(play, press, 0, () => buttonsOf(play)[press.index]);
    case "menu":
      return applyMove(play, press, press.panel, () => chosenItem(play, press));
    case "go on": {
      const panel = play.changes?.panel ?? 0;
      return applyMove(play, press, panel, () => waitingIn(positions[panel]!));
    }
    case "fault":
      return addFault(play, press.panel, press.edit);
    case "undo":
      return undo(play);
    case "reset":
      return startAgain(play);
    case "transfer":
      return requestKept(play, "transfer");
    case "open":
      return play.changes === null
        ? withRequest(play, press)
        : { ...play, notice: gameWording(play)("eventOfOriginal") };
    case "step":
      return { ...play, cursor: atStep(story, press.step) };
    case "rest":
      return { ...play, cursor: restingAt(story, initialStep) };
    default: {
      // In a game, Back and Next count from the end of a move's consequences, however far they have played.
      const skips = isGame && play.cursor.motion === "aftermath" && ["back", "next"].includes(press.kind);
      return {
        ...play,
        cursor: afterButton(story, skips ? atStep(story, Infinity) : play.cursor, press.kind),
      };
    }
  }
}

/** A crash or a cut would come too late at a story's decisive step, so it strikes at the start if the story is resting. */
function chosenItem(play: Play, { panel, target, name }: Press & { kind: "menu" }): Offer | undefined {
  const itemAt = (cursor: Cursor) =>
    menuOf({ ...play, cursor }, panel, target).find((item) => item.name === name);
  const early = isPoster(play.cursor) ? itemAt(atStep(sceneOf(play).story, 0)) : undefined;
  const isOutage = early?.edits.some(({ edit }) => ["crash", "partition", "pause"].includes(edit.kind));
  return isOutage ? early : itemAt(play.cursor);
}

const switchNotice = ({ changes, picture }: Play, panel: number) =>
  changes !== null && changes.panel !== panel ? gameWording({ picture })("switchedRun") : null;

const objectionWords = ({ label, reason }: Offer) => `${label}: ${reason}`;

function applyMove(play: Play, press: Press, panel: number, findMove: () => Offer | null | undefined): Play {
  const move = findMove();
  if (!move || isPlayedByOpponent(play)) return { ...play, notice: gameWording(play)("noLongerPossible") };
  if (move.reason !== null) return { ...play, notice: inOneLanguage(() => objectionWords(findMove()!)) };
  const scene = sceneOf(play);
  const position = scene.positions[panel]!;
  const { now } = move;
  // The fate of a message does not depend on the step at which the reader strikes it.
  const isTimed = move.edits.length > 0 && move.envelope === undefined;
  const isRewound = isTimed && now.micros < instantOfStep(scene, panel, play.cursor.step).micros;
  const notice = switchNotice(play, panel) ?? (isRewound ? gameWording(play)("rewound") : null);
  const moves = movesOf(panel, turnsAfter(position, move));
  // A reliable link would only delay the messages across a cut.
  const needsLoss =
    move.edits.some(({ edit }) => edit.kind === "partition") &&
    !keepsModel(position) &&
    !moves.without.includes("messages arrive");
  const weaker = needsLoss && { without: [...moves.without, "messages arrive"], fallback: moves.without };
  return withRequest(
    { ...play, notice },
    { kind: "move", playedBy: "reader", now, press, ...moves, ...weaker },
  );
}

/** A fault from the debugger joins all earlier turns. Only a goal needs the run to go on for longer. */
function addFault(play: Play, panel: number, edit: ForkEdit): Play {
  const scene = sceneOf(play);
  const position = scene.positions[panel]!;
  const { events, skipped = 0 } = position.execution;
  const event = Math.max(0, Math.min(edit.at - skipped, events.length - 1));
  const move = { name: edit.words, now: { event, micros: events[event]!.at }, edits: [edit] };
  const needed = keepsModel(position) ? turnsAfter(position, move).at(-1)!.until : 0;
  const turn: PlayedTurn = {
    ...move,
    until: Math.max(needed, position.turns.at(-1)?.until ?? 0),
    isUnchecked: true,
  };
  return withRequest(
    { ...play, notice: switchNotice(play, panel) },
    {
      kind: "fault",
      playedBy: isPlayedByOpponent(play) ? "opponent" : "reader",
      now: panelAtCursor(scene, play.cursor, panel).now,
      ...movesOf(panel, [...position.turns, turn]),
    },
  );
}

/** In the opponent's play, the reader can undo only the faults that they have added to it. */
export const canUndo = ({ changes }: Play): boolean =>
  changes !== null && (changes.playedBy === "reader" || changes.turns.at(-1)!.isUnchecked === true);

function undo(play: Play): Play {
  if (!canUndo(play)) return play;
  const { panel, turns, playedBy } = play.changes!;
  return withTurns(play, {
    kind: "undo",
    playedBy,
    now: turns.at(-1)!.now,
    ...movesOf(panel, turns.slice(0, -1)),
  });
}
