/** A play: everything that a reader or the opponent has done with one picture, as plain data. Only `reduce.ts` changes it. */
import type { Translation } from "@lightcone/base";
import type { RunFailure, ShownHistory } from "@lightcone/contract";
import type { EventAddress, Fork, ForkEdit, Refusal, RunAddress } from "@lightcone/diagrams/executions";
import type { Thing, Turn } from "@lightcone/diagrams/game";
import type { FoundPlay } from "@lightcone/games/client";
import type { Instant } from "@lightcone/diagrams/scene";
import type { Cursor } from "./cursor.ts";
import type { Purpose } from "./games.ts";
import type { Verdict } from "./verdict.ts";

export type Play = {
  readonly picture: Picture;
  /** Another part or a shrunk version of a run, which the reader has opened in its place, or the run with the opponent's seed. */
  readonly part: Part | null;
  /** The moves on the screen, and the run that they give. Only one run of a picture is changed at a time. */
  readonly changes: Changes | null;
  /** The run in which the opponent attacks, if the picture has several. The scene then draws and tells only this one. */
  readonly attackedRun: number | null;
  /** The reader's last moves. They outlast a new result, and are repeated when the picture shows their run again. */
  readonly kept: Faults | null;
  /** The question that the sandbox is answering. An answer counts only if it has the id `requestId`. */
  readonly request: MoveRequest | OpenRequest | null;
  readonly requestId: number;
  /** The presses that wait for the answer, so that the reader's speed changes nothing. */
  readonly pending: readonly Press[];
  readonly refusal: PlayRefusal | null;
  /** The sandbox answers Inspect in English. */
  readonly notice: string | { readonly english: string; readonly isNotLoaded?: boolean } | null;
  readonly cursor: Cursor;
  readonly view: View;
  readonly search: Search | null;
  readonly result: SearchResult | null;
  /** Whether the reader has asked for an attack, and whether one has judged an idea of theirs. Both outlast an edit. */
  readonly hasAttacked: boolean;
  readonly hasTriedRepair: boolean;
  /** The variant of the game whose first win is already saved, although the picture has not shown it yet. */
  readonly unseenWin: string | null;
  readonly cell: CellStatus;
};

/** What a cell or a check shows. */
export type Picture = {
  /** An execution, or a list of named ones. It comes from the sandbox or a file. Every result has a new object. */
  readonly data: object;
  readonly translation?: Translation | undefined;
  readonly caption?: string | undefined;
  /** The event at which a check fails, by its number in the whole run, and the check's sentence. */
  readonly failingEvent?: number | undefined;
  readonly headline?: string | undefined;
  /** True if the check blames that event, and false if the run only stalls there. Otherwise it may just be the last one. */
  readonly isChosen?: boolean | undefined;
  /** The name of the node that did wrong. */
  readonly culprit?: string | undefined;
  /** The check's verdict on the history of this run. */
  readonly historyVerdict?: NonNullable<ShownHistory["verdict"]> | undefined;
  /** A check has already shrunk its run, and the sandbox cannot shrink a failure that only the page knows of. */
  readonly shrinking?: "done" | "impossible" | undefined;
  /** With the id of a request, the picture opens in Inspect at this event, and draws only the path of that request. */
  readonly followed?: { readonly request: string; readonly event: number } | undefined;
  /** An "inner" run lies behind a result, like one seed of a sweep. An "error" run explains the cell's exception. */
  readonly origin: "cell" | "inner" | "error";
};

export type Part = {
  readonly panel: number;
  /** Null for an excerpt of the picture's own run. */
  readonly of: RunAddress | null;
  readonly execution: object;
  readonly failure: RunFailure | null;
};

/** A turn can strike at any event, with any fault that the sandbox accepts. */
export type PlayedTurn = Turn & {
  /** The assumptions of the model that the run has given up by this turn. */
  readonly without?: readonly string[];
  /** The turn comes from the debugger or from a saved notebook, so a game may not allow it. */
  readonly isUnchecked?: true;
};

type Moves = {
  /** The index of the run among those that the picture shows side by side. */
  readonly panel: number;
  /** Null for saved faults, whose turns are found from their run. */
  readonly turns: readonly PlayedTurn[] | null;
  readonly edits: readonly ForkEdit[];
  readonly without: readonly string[];
};

export type PlayedBy = "reader" | "opponent";

export type Changes = Moves & {
  readonly turns: readonly PlayedTurn[];
  readonly playedBy: PlayedBy;
  readonly fork: Fork;
};

/** Moves, with the fingerprints of the run before them and after them. */
export type Faults = Moves & { readonly of: string; readonly fingerprint: string };

export type MoveRequest = Moves & {
  /** "repeat" applies the kept faults to their own run, and "transfer" to another one. */
  readonly kind: "move" | "fault" | "undo" | "show" | "repeat" | "transfer";
  readonly playedBy: PlayedBy;
  /** The instant of the move that is made or undone. */
  readonly now: Instant;
  /** The press to repeat if a new result overtakes the answer. */
  readonly press?: Press;
  /** The value of `without` for a second try, if the first one has given up more than it had to. */
  readonly fallback?: readonly string[] | undefined;
};

export type OpenRequest = Pick<Part, "panel" | "of"> & { readonly kind: "open"; readonly at?: EventAddress };

export type PlayRefusal = Refusal & {
  readonly isOfKeptFaults: boolean;
  readonly isTranslated?: true;
  /** The request, if only a failed download has prevented it. */
  readonly unsent?: MoveRequest;
};

/** The buttons that only move the cursor. */
export type StepButton = "back" | "next" | "play" | "pause" | "replay";

/** The buttons of the bar that change the play. */
export type PlayButton = StepButton | "go on" | "undo" | "reset";

/** What a reader can do in the player. An author's buttons are named by their indexes. */
export type Press =
  | { readonly kind: PlayButton | "autoplay" | "rest" | "transfer" }
  | { readonly kind: "step"; readonly step: number }
  | { readonly kind: "button"; readonly index: number }
  | { readonly kind: "menu"; readonly panel: number; readonly target: Thing; readonly name: string }
  | { readonly kind: "fault"; readonly panel: number; readonly edit: ForkEdit }
  | OpenRequest;

export type View = {
  readonly isInspecting: boolean;
  /** Whether Inspect shows "More tools". */
  readonly hasTools: boolean;
  /** Whether the scene shows states instead of the author's space-time view, or the reverse. */
  readonly isSwitched: boolean;
};

/** The code and the inputs of a game. */
export type GameVersion = { readonly edits: string; readonly setting: FoundPlay["setting"] };

export type Search = GameVersion & { readonly purpose: Purpose; readonly status: string };

/** An attack that won against the lesson's code, and fails against the reader's. */
export type FailedAttack = Pick<FoundPlay, "run" | "setting" | "turns" | "script" | "case" | "choiceSeed"> & {
  readonly kind: "repelled";
  readonly owner: "reader" | "author";
  /** Its moves that are no longer possible. */
  readonly skipped: readonly string[];
};

/** A play that the reader only watches. */
export type ShownPlay = FoundPlay | FailedAttack;

export type SearchResult = Pick<Search, "purpose" | "edits"> & {
  readonly kind: "hint" | "play" | "survived" | "stopped" | "failed";
  readonly verdict: Verdict;
  readonly found?: ShownPlay;
  /** Whether an attack has judged an idea. A typo or an exception does not count. */
  readonly isRealTry?: boolean;
  /** Whether the picture has begun to show the found play. */
  readonly isStaged?: boolean;
};

/** What a play must know about its cell. */
export type CellStatus = {
  readonly isRunning: boolean;
  /** The last run of a game has failed, so its picture belongs to earlier code. */
  readonly hasFailed: boolean;
  /** The opponent is attacking or has chosen the inputs, so a win without a move is not the reader's. */
  readonly isClaimed: boolean;
  readonly isSecondRound: boolean;
  /** The game runs the reader's answer to an exercise, so a win without a move is a failure of that answer. */
  readonly runsAnswer?: true;
};
