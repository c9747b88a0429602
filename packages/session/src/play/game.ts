/** A game in its page: its goal, its inputs, and the code that produced it. */
import type { playerMessages } from "@lightcone/base";
import { goalOf } from "@lightcone/games/rules";
import type { StoredGoal } from "@lightcone/diagrams/game";
import { hashText } from "@lightcone/cells/exercises";
import { createInputCell, toInputId, parseInputId } from "@lightcone/cells/inputs";
import type { CellSource } from "../result.ts";
import { isLocked, passedAnswer } from "../accepted.ts";
import { valueOf } from "../inputs.ts";
import { drawnRun, type LessonState } from "../lesson-state.ts";
import { asSeenBy, exerciseOfScene } from "../named-scene.ts";
import { type Achievement, achievementId } from "../saved-work/game-progress.ts";
import { type CellSession, isLesson, runsCells, type Session } from "../session.ts";
import { changedCode, drawnOutput, editsSeenBy, shownOutput } from "../shown-output.ts";
import { sharedGoal } from "./games.ts";
import type { Play } from "./play.ts";
import type { PlayAddress } from "./plays.ts";
import { isAtWin, isPlayedByOpponent, originalScene, sceneOf } from "./scene.ts";
import { gameWording } from "./wording.ts";

export type Game = ReturnType<typeof gameIn>;

/** Null for a play that has no goal, that explains a failure, or whose cell cannot run. */
export function gameOf(session: Session, state: LessonState, address: PlayAddress, play: Play): Game | null {
  const { isGame, positions } = originalScene(play);
  const goal = isGame && play.picture.origin === "cell" ? sharedGoal(positions.map(goalOf)) : undefined;
  if (!goal || !runsCells(session) || !state.cells[address.cell] || isLocked(state, address.cell))
    return null;
  return gameIn(session, state, address, play, goal);
}

function gameIn(
  session: CellSession,
  state: LessonState,
  address: PlayAddress,
  play: Play,
  goal: StoredGoal,
) {
  const { cell, picture } = address;
  const inputs = (goal.inputs ?? []).flatMap((name) => state.inputs[toInputId(name)] ?? []);
  const output = drawnOutput(state, cell);
  const { from, isCurrent } = output;
  const { run } = state.cells[cell]!;
  const drawn = drawnRun(run);
  const chain = from === "run" && drawn.phase === "ended" ? drawn.chain : [];
  const changed = chain
    .filter((ran) => !isLesson(session) || !isOfLesson(asSeenBy(state, cell), ran))
    .filter(({ id }) => !inputs.some(({ name }) => toInputId(name) === id));
  // Other inputs may choose another goal or another protocol, so each of their settings is a game of its own.
  const others = changed.filter(({ id }) => parseInputId(id) !== null).map(({ source }) => source);
  const variant = others.length === 0 ? `${picture}` : `${picture}.${hashText(others.join())}`;
  const idOf = (achievement: Achievement) => achievementId(achievement, cell, variant);
  const isOfRun =
    drawn.phase === "ended" &&
    drawn.result.outputs.some((output) => output.kind === "shown" && output.shown.data === play.picture.data);
  const isBehind = isOfRun !== (from === "run");
  const error =
    run.phase === "ended" && run.kept && shownOutput(state, cell).from === "run" ? run.result.error : null;
  const ownCode = editsSeenBy(state, cell);
  const namedBy = exerciseOfScene(state, cell);
  const repairCell = namedBy ?? goal.repair?.cell ?? cell;
  const exercise = namedBy ?? goal.repair?.exercise;
  const isSolved = exercise !== undefined && Object.hasOwn(state.done, exercise);
  const usesOnlyAnswer =
    ownCode.length === 1 &&
    ownCode[0]!.id === exercise &&
    ownCode[0]!.source === passedAnswer(state, exercise);
  return {
    session,
    address,
    goal,
    variant,
    t: gameWording(play),
    stagings: originalScene(play).panels.map(({ staging }) => staging),
    /** The indexes of the runs that have a goal. */
    runs: originalScene(play).positions.flatMap((position, index) => (goalOf(position) ? [index] : [])),
    /** The inputs with which it is played, and their values on the screen. */
    inputs,
    setting: Object.fromEntries(
      inputs.map((input) => [input.name, valueOf(input, state.answers[toInputId(input.name)])]),
    ),
    /** Whether the opponent has chosen the value of an input. */
    hasShownInputs: chain.some(({ id }) => session.isInputShown(parseInputId(id) ?? "")),
    /** How the code of the scene differs from the lesson's, apart from the game's inputs. It is empty if it does not. */
    edits: changed.map(({ source }) => source).join("\n"),
    /** Whether the code on the screen is the reader's, as all code of a notebook is. */
    isEdited: !isLesson(session) || ownCode.length > 0,
    /** Whether the scene belongs to the code and the inputs on the screen. */
    isCurrent: isCurrent && run.phase !== "running" && !isBehind,
    /** Whether the reader has changed the code since it made the scene. */
    isOfEarlierCode: changedCode(output, cell).length > 0,
    /** Whether the cell has a newer picture than the play. */
    isBehind,
    hasFailed: error !== null && error.kind !== "stopped",
    ownCode,
    repairCell,
    /** The exercise to which a win leads. */
    exercise,
    /** Whether that exercise names this scene. Its Check then is the only attack. */
    isOfExercise: namedBy !== undefined,
    /** Whether the reader works on the code of a game that has a second round. */
    isRepairing:
      namedBy === undefined &&
      goal.repair !== undefined &&
      goal.attack !== false &&
      isLesson(session) &&
      (ownCode.length > 0 || state.cells[repairCell]?.editing === true),
    isWon: idOf("won") in state.done,
    /** The reader's first winning play, as it was saved. Released marks have none. */
    savedAttack: state.done[idOf("won")]?.receipt ?? null,
    /** Whether the exercise is solved, or the saved work has a mark from a release that awarded it to an edit. */
    wasRepaired: isSolved || idOf("repaired") in state.done,
    /** Whether the code on the screen is the answer that has passed the exercise. */
    isRepaired: isSolved && usesOnlyAnswer,
  };
}

/** Whether the reader has won by their moves, or with the game's inputs. They need not watch the run to its end. */
export const hasEarnedWin = (play: Play, game: Game): boolean =>
  sceneOf(play).story.isWon &&
  !isPlayedByOpponent(play) &&
  !game.isBehind &&
  (play.changes !== null || (game.isCurrent && !game.isEdited));

/** Whether the page may tell the reader of a win: the picture has shown it, now or on an earlier visit. */
export const hasSeenWin = (play: Play, game: Game): boolean =>
  game.isWon ? play.unseenWin !== game.variant : hasEarnedWin(play, game) && isAtWin(play);

type Mark = Extract<
  keyof typeof playerMessages.english,
  "won" | "wonEarlier" | "repaired" | "repairedEarlier"
>;

/** The mark to show, unless it would contradict the play on the screen. */
export function markOf(play: Play, game: Game): Mark | null {
  const { isWon, isRepaired, wasRepaired } = game;
  const { result } = play;
  if (isPlayedByOpponent(play) && result?.purpose === "attack" && result.kind !== "survived") return null;
  if (wasRepaired && !isAtWin(play)) return isRepaired ? "repaired" : "repairedEarlier";
  if (!isWon || !hasSeenWin(play, game)) return null;
  return play.changes === null || isAtWin(play) ? "won" : "wonEarlier";
}

/** An edit alone does not begin the second round, because a reader may also edit the code to explore the first. */
export const isSecondRound = ({ hasAttacked }: Play, game: Game): boolean =>
  game.isRepairing && (game.isWon || game.wasRepaired || hasAttacked);

/** Only a lesson saves marks. */
export function awardWin({ session, address, variant }: Game, receipt: Game["savedAttack"]): void {
  if (isLesson(session)) session.savedWork.complete(achievementId("won", address.cell, variant), receipt);
}

function isOfLesson({ inputs, references, cells }: LessonState, { id, source }: CellSource): boolean {
  const input = inputs[id];
  return (
    source === (input ? createInputCell(input).source : (references[id]?.solution ?? cells[id]?.original))
  );
}
