/** The requests of a play to the sandbox, and what their answers change. All functions are pure. */
import {
  describeFault,
  type Fork,
  indexIn,
  type OpenedRun,
  type Refusal,
} from "@lightcone/diagrams/executions";
import { editsOf, keepsModel, objectionTo, resumed } from "@lightcone/games/rules";
import type { Instant, Staging } from "@lightcone/diagrams/scene";
import { atEvent, atStep, type Cursor, playingFrom, restingAt } from "./cursor.ts";
import type { Changes, MoveRequest, OpenRequest, Play, PlayedTurn, PlayRefusal } from "./play.ts";
import { isOtherRun, isSameRun, originalScene, type Scene, sceneOf } from "./scene.ts";

const beginning: Instant = { micros: 0, event: 0 };

/** With `until` at 0, the run ends as it would without the turns. */
export const movesOf = (panel: number, turns: readonly PlayedTurn[]) => ({
  panel,
  turns,
  edits: editsOf(turns).filter(({ edit }) => edit.kind !== "until" || edit.timeMs > 0),
  without: turns.findLast(({ without }) => without)?.without ?? [],
});

export const withRequest = (play: Play, request: MoveRequest | OpenRequest): Play => ({
  ...play,
  request,
  requestId: play.requestId + 1,
  refusal: null,
});

/** A request without turns needs no sandbox. */
export const withTurns = (play: Play, request: MoveRequest): Play =>
  request.turns?.length === 0 ? accept(play, request, null) : withRequest(play, request);

/** The run that the kept faults were added to, or -1. Released notebooks know only its fingerprint. */
export function panelOfKept(play: Play): number {
  const fits = originalScene(play).positions.map(({ execution }) => execution.fingerprint === play.kept?.of);
  return fits[play.kept?.panel ?? 0] ? play.kept!.panel : fits.indexOf(true);
}

export function requestKept(play: Play, kind: "repeat" | "transfer"): Play {
  const { kept } = play;
  if (kept === null || kept.edits.length === 0) return play;
  // Runs side by side can have the same fingerprint, so the faults may belong to another one than that which has thrown.
  if (kind === "repeat" && play.picture.origin === "error") return play;
  const panel =
    kind === "repeat" ? panelOfKept(play) : Math.min(kept.panel, originalScene(play).panels.length - 1);
  if (panel === -1) return play;
  const { edits, without } = kept;
  const turns = kind === "repeat" ? kept.turns : null;
  return withRequest(play, { kind, panel, turns, edits, without, playedBy: "reader", now: beginning });
}

export const firstCursor = ({ story, isGame, runsOn, initialStep }: Scene): Cursor =>
  isGame && runsOn ? playingFrom(story, 0) : restingAt(story, initialStep);

/** The reader always plays with the scene's own seed. */
export function startAgain(before: Play): Play {
  const play = isOtherRun(before.part?.of) ? { ...before, part: null } : before;
  return {
    ...play,
    changes: null,
    attackedRun: null,
    kept: play.part?.of ? play.kept : null,
    request: null,
    pending: [],
    refusal: null,
    result: play.result?.found ? null : play.result,
    cursor: firstCursor(originalScene(play)),
  };
}

/** Shows the play that a search has found. If it needs a case or another seed, that run is opened first. */
export function showFound(play: Play): Play {
  const found = play.result!.found!;
  const { run: panel, turns, choiceSeed } = found;
  const of = {
    ...(found.case !== undefined && { case: found.case }),
    ...(choiceSeed !== undefined && { choiceSeed }),
  };
  if (isOtherRun(of) && !isSameRun(of, play.part?.of)) return withRequest(play, { kind: "open", panel, of });
  return withTurns(play, { kind: "show", playedBy: "opponent", now: beginning, ...movesOf(panel, turns) });
}

export function receiveFork(play: Play, request: MoveRequest, answer: Fork | Refusal): Play {
  const { kind, panel, now, playedBy, without } = request;
  if (answer.kind === "refused") return retryWithWeakerModel(play, request, answer);
  const before = sceneOf(play).positions[panel]!;
  const objection = kind === "move" ? objectionTo(before, now, answer.execution) : null;
  if (objection !== null)
    return retryWithWeakerModel(play, request, {
      kind: "refused",
      message: objection,
      assumption: null,
      isTranslated: true,
    });
  // The words of a fault name the times and messages of the run that it was added to.
  const edits = request.edits.map((one) =>
    kind === "transfer" ? { ...one, words: describeFault(one.edit) } : one,
  );
  const turns =
    request.turns?.with(-1, { ...request.turns.at(-1)!, without }) ??
    turnsOfSaved(before.original, { ...request, edits }, answer);
  return accept(play, request, { panel, turns, edits, without, playedBy, fork: answer });
}

function turnsOfSaved(original: Staging, faults: MoveRequest, fork: Fork): PlayedTurn[] {
  const hasEnd = faults.edits.some(({ edit }) => edit.kind === "until");
  return resumed(original, faults, fork).turns.map((turn) => ({
    ...turn,
    until: hasEnd ? turn.until : 0,
    without: faults.without,
    isUnchecked: true,
  }));
}

/** A model has fewer, but a cell could forge refusals without end. */
const MAX_ASSUMPTIONS = 8;

/** Gives up the assumption that forbids a fault. The moves of a game keep to its model. */
function retryWithWeakerModel(
  play: Play,
  request: MoveRequest,
  refusal: Omit<PlayRefusal, "isOfKeptFaults">,
): Play {
  const { kind, panel, without, fallback } = request;
  const { assumption } = refusal;
  const mayWeaken =
    without.length < MAX_ASSUMPTIONS && (kind === "fault" || !keepsModel(sceneOf(play).positions[panel]!));
  if (mayWeaken && assumption !== null && !without.includes(assumption))
    return withRequest(play, { ...request, without: [...without, assumption] });
  const isUnsent = refusal.code === "not-loaded";
  if (fallback !== undefined && !isUnsent)
    return withRequest(play, { ...request, without: fallback, fallback: undefined });
  const isOfKeptFaults = kind === "repeat" || kind === "transfer";
  return {
    ...play,
    request: null,
    notice: null,
    refusal: { ...refusal, isOfKeptFaults, ...(isUnsent && { unsent: request }) },
  };
}

function accept(play: Play, request: MoveRequest, changes: Changes | null): Play {
  const isOneOfSeveral = showsAttack(request, play) && originalScene(play).panels.length > 1;
  const attackedRun = isOneOfSeveral ? request.panel : null;
  const next = { ...play, changes, attackedRun, request: null, refusal: null };
  // A later visit would take the opponent's moves for the reader's, and could not find a shrunk run.
  const isKept = request.playedBy === "reader" && !play.part?.of;
  return { ...next, kept: isKept ? faultsOf(next) : play.kept, cursor: cursorAfter(request, next) };
}

const showsAttack = ({ kind }: MoveRequest, { result }: Play) =>
  kind === "show" && result?.purpose === "attack";

function faultsOf(play: Play): Play["kept"] {
  if (play.changes === null) return null;
  const { panel, turns, edits, without, fork } = play.changes;
  const of = originalScene(play).positions[panel]!.execution.fingerprint;
  return { panel, turns, edits, without, of, fingerprint: fork.execution.fingerprint };
}

function cursorAfter(request: MoveRequest, play: Play): Cursor {
  const { kind, panel, now } = request;
  const scene = sceneOf(play);
  const { story } = scene;
  // As in an exercise, the verdict comes with the ending that it is about.
  if (showsAttack(request, play) && play.cell.isSecondRound) return restingAt(story, Infinity);
  // The message of an exception should not wait for the end of the playback.
  if (kind === "show" && play.changes?.fork.thrown === undefined) return playingFrom(story, 0);
  if (kind === "move") return playingFrom(story, Math.floor(now.micros) + 1, "aftermath");
  if (kind === "fault") return cursorNear(scene, panel, now);
  if (kind !== "undo") return atStep(story, story.decisive);
  const { selected, micros } = play.cursor;
  if (selected !== null && !scene.isGame)
    return cursorNear(scene, selected.panel, { micros, event: selected.event });
  const { step } = cursorNear(scene, panel, now);
  return step === 0 && scene.isGame ? restingAt(story, 0) : atStep(story, step);
}

/** Selects an instant of another run: the same event if it is still there, and otherwise the last one by that time. */
export function cursorNear({ story, panels }: Scene, panel: number, { micros, event }: Instant): Cursor {
  const { staging } = panels[panel]!;
  const { events, endedAt } = staging.execution;
  const { order } = staging.layout.timetable;
  const near =
    events[event]?.at === micros ? event : (order.findLast((one) => events[one]!.at <= micros) ?? order[0]!);
  return atEvent(story, staging, panel, {
    event: near,
    micros: Math.max(events[near]!.at, Math.min(micros, endedAt)),
  });
}

/** Selects an event by its number in the whole run; null if the picture leaves it out. */
export function cursorAtNumber({ story, panels }: Scene, panel: number, number: number): Cursor | null {
  const { staging } = panels[panel]!;
  const event = indexIn(staging.execution, number);
  return event === null
    ? null
    : atEvent(story, staging, panel, { event, micros: staging.execution.events[event]!.at });
}

export function receivePart(play: Play, { panel, of, at }: OpenRequest, answer: OpenedRun | Refusal): Play {
  if (answer.kind === "refused") {
    const notice = { english: answer.message, ...(answer.code === "not-loaded" && { isNotLoaded: true }) };
    return { ...play, request: null, notice };
  }
  const { failingEvent: event, headline: says = "" } = play.picture;
  const failure = of === null && event !== undefined ? { event, says } : answer.failure;
  const part = of === null && at === undefined ? null : { panel, of, execution: answer.execution, failure };
  const next = { ...play, part, request: null, notice: answer.note ? { english: answer.note } : null };
  if (isOtherRun(of) && at === undefined) return showFound(next);
  const scene = sceneOf(next);
  const selected = part && cursorAtNumber(scene, panel, answer.event);
  return { ...next, cursor: selected ?? atStep(scene.story, scene.story.decisive) };
}
