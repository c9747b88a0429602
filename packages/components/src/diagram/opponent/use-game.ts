/** A game in its page: its goal, its inputs, and the code that produced it. */
import { goalOf, type Position, type StoredGoal } from "@lightcone/diagrams/game";
import { hashOf } from "@lightcone/notebook/exercises";
import { inputCell, inputId, inputNameOf } from "@lightcone/notebook/inputs";
import { useCallback, useContext, useSyncExternalStore } from "react";
import { NotebookContext } from "../../page/context.ts";
import type { CellSource } from "../../result.ts";
import { isLocked } from "../../session/accepted.ts";
import { valueOf } from "../../session/inputs.ts";
import { drawnRun, type LessonState } from "../../session/lesson-state.ts";
import { type Achievement, achievementId } from "../../session/saved-work/game-progress.ts";
import { type CellSession, isLesson, runsCells } from "../../session/session.ts";
import { drawnOutput, editsSeenBy } from "../../session/shown-output.ts";
import { IsInnerRunContext, IsOfErrorContext, PictureIndexContext, ShownByContext } from "../context.ts";
import { type GameAddress, sharedGoal } from "./games.ts";

export type Game = ReturnType<typeof gameIn> & {
  /** The places of the runs that have a goal. */
  readonly runs: readonly number[];
};

/** Null for a scene that has no goal, that explains a failure, or whose cell cannot run. */
export function useGame(positions: readonly Position[], isOfFailure: boolean): Game | null {
  const page = useContext(NotebookContext)?.session;
  const cell = useContext(ShownByContext)?.cell;
  const picture = useContext(PictureIndexContext);
  const isInner = useContext(IsInnerRunContext);
  const isOfError = useContext(IsOfErrorContext);
  const goal = sharedGoal(positions.map(goalOf));
  const isPlayed = goal !== undefined && !isInner && !isOfError && !isOfFailure;
  const session = isPlayed && page && runsCells(page) ? page : undefined;
  const store = session?.store;
  const subscribe = useCallback(
    (update: () => void) => store?.subscribe((only = cell) => only === cell && update()) ?? (() => {}),
    [store, cell],
  );
  const state = useSyncExternalStore(
    subscribe,
    () => store?.get(),
    () => undefined,
  );
  const repairCell = goal?.repair?.cell;
  if (!session || !goal || !cell || !state?.cells[cell] || isLocked(state, cell)) return null;
  return {
    ...gameIn(session, state, { cell, picture, repairCell: repairCell ?? cell }, goal),
    runs: positions.flatMap((position, run) => (goalOf(position) ? [run] : [])),
  };
}

function gameIn(session: CellSession, state: LessonState, address: GameAddress, goal: StoredGoal) {
  const { cell, picture } = address;
  const work = isLesson(session) ? session.savedWork : null;
  const inputs = (goal.inputs ?? []).flatMap((name) => state.inputs[inputId(name)] ?? []);
  const { from, isCurrent } = drawnOutput(state, cell);
  const { run } = state.cells[cell]!;
  const drawn = drawnRun(run);
  const chain = from === "run" && drawn.phase === "ended" ? drawn.chain : [];
  const changed = chain
    .filter((ran) => work === null || !isOfLesson(state, ran))
    .filter(({ id }) => !inputs.some(({ name }) => inputId(name) === id));
  // Other inputs may choose another goal or another protocol, so each of their settings is a game of its own.
  const others = changed.filter(({ id }) => inputNameOf(id) !== null).map(({ source }) => source);
  const variant = others.length === 0 ? `${picture}` : `${picture}.${hashOf(others.join())}`;
  const idOf = (achievement: Achievement) => achievementId(achievement, cell, variant);
  return {
    session,
    address,
    goal,
    /** The inputs with which it is played, and their values on the screen. */
    inputs,
    setting: Object.fromEntries(
      inputs.map((input) => [input.name, valueOf(input, state.answers[inputId(input.name)])]),
    ),
    /** Whether the opponent has chosen the value of an input. */
    hasShownInputs: chain.some(({ id }) => session.isInputShown(inputNameOf(id) ?? "")),
    /** How the code of the scene differs from the lesson's, apart from the game's inputs. It is empty if it does not. */
    edits: changed.map(({ source }) => source).join("\n"),
    /** Whether the code on the screen is the reader's, as all code of a notebook is. */
    isEdited: work === null || editsSeenBy(state, cell).length > 0,
    /** Whether the scene belongs to the code and the inputs on the screen. */
    isCurrent: isCurrent && run.phase !== "running",
    isWon: idOf("won") in state.done,
    isRepaired: [idOf("repaired"), goal.repair?.exercise].some((id) => id && Object.hasOwn(state.done, id)),
    achieve: (achievement: Achievement) => work?.complete(idOf(achievement), null),
  };
}

function isOfLesson({ inputs, references, cells }: LessonState, { id, source }: CellSource): boolean {
  const input = inputs[id];
  return source === (input ? inputCell(input).source : (references[id]?.solution ?? cells[id]?.original));
}
