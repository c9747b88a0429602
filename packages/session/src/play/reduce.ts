/** How a play changes. Pure: `reduce(play, action) -> play`. `player.ts` carries out the requests that it leaves. */
import type { Answer } from "@lightcone/contract";
import { forkIn, openedRunIn } from "@lightcone/diagrams/executions";
import { goalOf } from "@lightcone/games/rules";
import type { Instant } from "@lightcone/diagrams/scene";
import { afterArrival, atEvent, atStep, type Cursor, restingAt } from "./cursor.ts";
import type { CellStatus, Faults, Picture, Play, Press, View } from "./play.ts";
import { applyPress, isMove } from "./presses.ts";
import {
  cursorAtNumber,
  cursorNear,
  firstCursor,
  panelOfKept,
  receiveFork,
  receivePart,
  requestKept,
  showFound,
  startAgain,
  withRequest,
} from "./requests.ts";
import { isAtWin, isOtherRun, type Scene, sceneOf, sceneOfPicture } from "./scene.ts";

export type Action =
  | { readonly type: "pressed"; readonly press: Press }
  | { readonly type: "answered"; readonly requestId: number; readonly answer: Answer }
  | { readonly type: "retried" }
  /** The animation has reached this time, or the next step. */
  | { readonly type: "animated"; readonly of: Cursor; readonly micros: number }
  | { readonly type: "arrived" }
  | { readonly type: "selected"; readonly panel: number; readonly now: Instant }
  /** A link leads to an event, by its number in the run with this fingerprint. */
  | { readonly type: "linked"; readonly fingerprint: string; readonly event: number }
  | { readonly type: "toggled"; readonly part: keyof View }
  /** The page has started or stopped showing slides, which hold back the ending of a story. */
  | { readonly type: "presented"; readonly isOnSlide: boolean }
  | { readonly type: "restored"; readonly kept: Faults }
  | { readonly type: "cell changed"; readonly cell: CellStatus }
  | ({ readonly type: "searched" } & Pick<Play, "search" | "result">)
  /** The reader's move wins this variant of the game, but its consequences have yet to play. */
  | { readonly type: "won ahead"; readonly variant: string }
  /** The picture now has the code and the inputs of the play that the search has found. */
  | { readonly type: "staged" };

export const reduce = (play: Play, action: Action): Play =>
  withSeenWin(applyPending(applyAction(play, action)));

const withSeenWin = (play: Play): Play =>
  play.unseenWin !== null && isAtWin(play) ? { ...play, unseenWin: null } : play;

function applyAction(play: Play, action: Action): Play {
  const { cursor, request } = play;
  switch (action.type) {
    case "pressed": {
      const { press } = action;
      if (press.kind === "reset") return applyPress(play, press);
      // A fault names an event of the run on the screen, so it cannot wait for another run.
      if (press.kind === "fault" && !takesFault(play)) return play;
      return { ...play, pending: [...play.pending, press] };
    }
    case "answered":
      if (request === null || action.requestId !== play.requestId) return play;
      return request.kind === "open"
        ? receivePart(play, request, openedRunIn(action.answer))
        : receiveFork(play, request, forkIn(action.answer));
    case "retried":
      return play.refusal?.unsent ? withRequest(play, play.refusal.unsent) : play;
    case "animated":
      if (action.of !== cursor) return play;
      return { ...play, cursor: { ...cursor, micros: action.micros, hasArrived: false } };
    case "arrived":
      return cursor.motion === null ? play : { ...play, cursor: afterArrival(sceneOf(play).story, cursor) };
    case "selected": {
      const { story, panels } = sceneOf(play);
      const refusal = play.refusal?.isOfKeptFaults ? play.refusal : null;
      return {
        ...play,
        refusal,
        cursor: atEvent(story, panels[action.panel]!.staging, action.panel, action.now),
      };
    }
    case "linked":
      return followLink(play, action.fingerprint, action.event);
    case "toggled":
      return { ...play, view: { ...play.view, [action.part]: !play.view[action.part] } };
    case "presented": {
      const { story, initialStep } = sceneOf(play);
      // The picture of an error has no ending to give away.
      const step = action.isOnSlide && play.picture.origin !== "error" ? story.opening : initialStep;
      return cursor.isResting && step !== cursor.step ? { ...play, cursor: restingAt(story, step) } : play;
    }
    case "restored":
      return requestKept({ ...play, kept: action.kept }, "repeat");
    case "cell changed": {
      const next = { ...play, cell: action.cell };
      // An earlier play and its verdict would seem to be about the code that has failed.
      return action.cell.hasFailed && !play.cell.hasFailed ? { ...startAgain(next), result: null } : next;
    }
    case "searched":
      return {
        // Only the verdict says that a run is a case or has another seed, so that run must not outlast it.
        ...(isOtherRun(play.result?.found) ? { ...startAgain(play), kept: play.kept } : play),
        search: action.search,
        result: action.result,
        hasAttacked: play.hasAttacked || action.search?.purpose === "attack",
        hasTriedRepair: play.hasTriedRepair || action.result?.isRealTry === true,
      };
    case "won ahead":
      return { ...play, unseenWin: action.variant };
    case "staged": {
      const result = { ...play.result!, isStaged: true };
      return showFound({ ...startAgain(play), kept: play.kept, notice: null, result });
    }
  }
}

export const isBusy = ({ request, pending }: Play): boolean => request !== null || pending.length > 0;

export const takesFault = (play: Play): boolean => !isBusy(play) && !play.cell.isRunning;

/** Carries out the waiting presses in order, until one needs the sandbox or the cell's next result. */
function applyPending(first: Play): Play {
  let play = first;
  while (play.request === null) {
    const [press, ...pending] = play.pending;
    if (press === undefined || (play.cell.isRunning && isMove(press))) break;
    play = applyPress({ ...play, pending }, press);
  }
  return play;
}

function followLink(play: Play, fingerprint: string, event: number): Play {
  const panelIn = ({ positions }: Scene) =>
    positions.findIndex((one) => one.execution.fingerprint === fingerprint);
  const inspecting = { ...play, view: { ...play.view, isInspecting: true } };
  const shown = panelIn(sceneOf(play));
  const cursor = shown === -1 ? null : cursorAtNumber(sceneOf(play), shown, event);
  if (cursor !== null) return { ...inspecting, cursor };
  const panel = panelIn(sceneOfPicture(play.picture)!);
  if (panel === -1) return play;
  return { ...inspecting, pending: [...play.pending, { kind: "open", panel, of: null, at: { event } }] };
}

/** The play of a cell's first result, or of a new one. `sceneOfPicture` must be able to read the picture. */
export function withPicture(before: Play | undefined, picture: Picture, kept: Faults | null): Play {
  if (before !== undefined && isSamePicture(before.picture, picture)) return before;
  const scene = sceneOfPicture(picture)!;
  const inspected = picture.followed === undefined ? null : cursorAtNumber(scene, 0, picture.followed.event);
  const view = before?.view ?? { isInspecting: false, hasTools: false, isSwitched: false };
  const play: Play = {
    picture,
    part: null,
    changes: null,
    attackedRun: null,
    kept,
    request: null,
    requestId: before?.requestId ?? 0,
    pending: before === undefined ? [] : overtakenPresses(before),
    refusal: null,
    notice: null,
    cursor:
      inspected ?? (before ? cursorInNewResult(before, scene) : restingAt(scene.story, scene.initialStep)),
    view: inspected === null ? view : { ...view, isInspecting: true },
    search: before?.search ?? null,
    result: before?.result ? { ...before.result, isStaged: false } : null,
    hasAttacked: before?.hasAttacked ?? false,
    hasTriedRepair: before?.hasTriedRepair ?? false,
    unseenWin: before?.unseenWin ?? null,
    cell: before?.cell ?? { isRunning: false, hasFailed: false, isClaimed: false, isSecondRound: false },
  };
  // Edited code can give the same run and still react differently to a fault. A game begins again, and other faults are repeated.
  const wasPlayed = Boolean(before?.changes) || before?.request?.kind === "show";
  const beginsAgain = scene.isGame && wasPlayed && panelOfKept(play) !== -1;
  return withSeenWin(applyPending(beginsAgain ? { ...play, kept: null } : requestKept(play, "repeat")));
}

const isSamePicture = (a: Picture, b: Picture) =>
  a.data === b.data && a.caption === b.caption && a.failingEvent === b.failingEvent;

/** A short update is never shown as running, so its result can overtake a move. That move is made in the new run. */
function overtakenPresses({ request, pending }: Play): readonly Press[] {
  const waiting = pending.filter(({ kind }) => kind !== "open");
  return request?.kind === "move" ? [request.press!, ...waiting] : waiting;
}

/** After an edit or a changed input, the reader wants to see the result at once, unless there is a new game. */
function cursorInNewResult(before: Play, scene: Scene): Cursor {
  const { story, positions, isGame, failing } = scene;
  const { selected, micros } = before.cursor;
  const keepsTime = before.view.isInspecting && selected !== null && !isGame && failing === null;
  if (keepsTime && micros <= (positions[selected.panel]?.execution.endedAt ?? -1))
    return cursorNear(scene, selected.panel, { micros, event: selected.event });
  if (positions.some((position) => goalOf(position)?.inputs)) return atStep(story, Infinity);
  if (!isGame) return restingAt(story, story.decisive);
  return story.isWon ? atStep(story, story.decisive) : firstCursor(scene);
}
