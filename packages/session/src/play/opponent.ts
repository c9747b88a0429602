/** Runs the searches of a play, keeps their results only for the code that they are about, and saves a win. */
import type { StoredGoal } from "@lightcone/diagrams/game";
import { type GameSearchResult, isSameSetting, parseScript, searchGame } from "@lightcone/games/client";
import { applySolution, listSettings } from "@lightcone/cells/input-values";
import { isLesson, runsCells } from "../session.ts";
import { type Game, gameOf, hasEarnedWin, isSecondRound } from "./game.ts";
import { type Purpose, requestSearch, searchRequestFor } from "./games.ts";
import { judgeAttack, type Judgment } from "./judge-attack.ts";
import { judgeReplay, showsFailure } from "./checked-game.ts";
import type { CellStatus, GameVersion, Play, Search, SearchResult } from "./play.ts";
import { describeProgress } from "./search-progress.ts";
import type { PlayerParts } from "./player.ts";
import { type Action, isBusy } from "./reduce.ts";
import { saveWin } from "./replay.ts";
import { isAtWin, isPlayedByOpponent } from "./scene.ts";
import { verdictOn } from "./verdict.ts";
import { gameWording } from "./wording.ts";

export function createOpponent({ plays, address, session }: PlayerParts, dispatch: (action: Action) => void) {
  const setResult = (result: SearchResult | null) => dispatch({ type: "searched", search: null, result });

  function currentGame(): Game | null {
    const play = plays.get(address);
    return play && session ? gameOf(session, session.store.get(), address, play) : null;
  }

  function statusOf(play: Play, game: Game | null): CellStatus {
    const isAttacked = (searchRequestFor(plays, address) ?? play.search)?.purpose === "attack";
    // A claim lasts until the picture with the reader's own inputs has arrived.
    const hasOtherInputs = game !== null && (game.hasShownInputs || (play.cell.isClaimed && !game.isCurrent));
    const runsAnswer = game?.isOfExercise === true && game.ownCode.some(({ id }) => id === game.exercise);
    return {
      isRunning: session?.store.get().cells[address.cell]?.run.phase === "running" || game?.isBehind === true,
      hasFailed: game?.hasFailed === true,
      isClaimed: runsAnswer || isAttacked || hasOtherInputs || play.result?.found !== undefined,
      isSecondRound: game !== null && isSecondRound(play, game),
      ...(runsAnswer && { runsAnswer }),
    };
  }

  /** Takes the first step that is due. Each step changes the play or the page, which calls this function again. */
  function followPage(): void {
    const play = plays.get(address);
    if (play === undefined) return;
    const { search, result } = play;
    const game = currentGame();
    const cell = statusOf(play, game);
    const request = searchRequestFor(plays, address);
    if (JSON.stringify(cell) !== JSON.stringify(play.cell)) dispatch({ type: "cell changed", cell });
    else if (search !== null && !(game?.isCurrent && isAbout(game, search))) endSearch(search);
    else if (result !== null && !isAbout(game, { edits: result.edits, setting: result.found?.setting ?? {} }))
      setResult(null);
    else if (result?.kind === "hint" && cell.isSecondRound) setResult(null); // it would help the attacker
    else if (request?.isReady && !game?.isBehind) void runSearch(game, request.purpose);
    else if (result?.found && !result.isStaged && game?.isCurrent) dispatch({ type: "staged" });
    else if (game !== null && hasEarnedWin(play, game)) {
      const isAhead = !game.isWon && !isAtWin(play) && play.unseenWin !== game.variant;
      if (isAhead) return dispatch({ type: "won ahead", variant: game.variant });
      saveWin(play, game); // at once, because the reader may leave before the scene ends
      if (result !== null && ["hint", "survived", "stopped"].includes(result.kind)) setResult(null);
    }
  }

  function endSearch({ purpose, edits }: Pick<Search, "purpose" | "edits">): void {
    const play = plays.get(address);
    if (play === undefined) return;
    const t = gameWording(play);
    const verdict = { headline: t("searchStopped") };
    setResult({ kind: "stopped", purpose, edits, verdict });
  }

  function stop(): void {
    const request = searchRequestFor(plays, address);
    const purpose = (request ?? plays.get(address)?.search)?.purpose;
    if (request !== null && session && runsCells(session)) {
      plays.setSearchRequest(null);
      session.stopRun(address.cell);
    }
    if (purpose !== undefined) endSearch({ purpose, edits: currentGame()?.edits ?? "" });
  }

  async function runSearch(game: Game | null, purpose: Purpose): Promise<void> {
    plays.setSearchRequest(null);
    setResult(null); // this also ends an earlier search
    if (game === null) return;
    const play = plays.get(address)!;
    if (purpose === "attack" && game.isOfExercise) return showOutcome(play, game);
    const { edits, setting } = game;
    const stopper = new AbortController();
    const { signal } = stopper;
    const unsubscribe = plays.subscribe(() => plays.get(address)?.search || stopper.abort());
    const report = (status: string) => {
      if (!signal.aborted)
        dispatch({ type: "searched", search: { purpose, edits, setting, status }, result: null });
    };
    report("");
    const finding = await searchGame({
      ask: (question, options) =>
        game.session.ask(address.cell, { shown: address.picture, question }, { ...options, signal }),
      runs: game.runs,
      sample: listSettings(game.inputs, game.goal.solution),
      usual: applySolution(game.inputs),
      current: setting,
      isAttack: purpose === "attack",
      // Edited code may not need all moves of the author's solution.
      prefersSolution: purpose === "hint" ? !hasOwnEdits(game) : purpose === "solution" && !game.isEdited,
      onStatus: (progress) => report(describeProgress(progress, game.t)),
    });
    const judged =
      purpose === "attack"
        ? await judgeAttack(play, game, finding, signal)
        : helpFrom(game, purpose, finding);
    followPage(); // the code may have changed while no view was attached
    unsubscribe();
    if (signal.aborted) return;
    setResult(null);
    showResult(game, { ...judged, purpose, edits });
  }

  /** The exercise's Check has made the attack. The game shows a failure that needs no move, or how the repair defeats an earlier attack. */
  async function showOutcome(play: Play, game: Game): Promise<void> {
    if (showsFailure(play, game))
      return dispatch({ type: "pressed", press: { kind: "step", step: Infinity } });
    if (!game.isRepaired) return;
    const judged = await judgeReplay(play, game);
    const now = plays.get(address);
    const isUntouched = now?.picture === play.picture && now.changes === null && !isBusy(now);
    if (judged === null || !isUntouched) return;
    showResult(game, { ...judged, purpose: "attack", edits: game.edits });
  }

  function showResult(game: Game, result: SearchResult): void {
    for (const [name, value] of Object.entries(result.found?.setting ?? {}))
      if (value !== game.setting[name]) game.session.setInput(name, value, { isShown: true });
    setResult(result);
  }

  return {
    followPage,
    followRequest(): void {
      if (searchRequestFor(plays, address) !== null) followPage();
    },
    stop,
    /** Resolves when the search can begin, or when the run that it needs has failed. */
    async search(purpose: Purpose): Promise<{ readonly hasFailed: boolean }> {
      const game = currentGame();
      if (game === null) return { hasFailed: false };
      stop();
      const isWritten =
        purpose === "hint" && game.goal.hint !== undefined && game.edits === "" && !game.isEdited;
      if (!isWritten) return requestSearch(game.session, address, purpose);
      setResult(writtenHint(game));
      return { hasFailed: false };
    },
    /** Gives the inputs that the opponent has set the reader's values again. */
    restoreInputs(): void {
      const game = currentGame();
      if (game === null || !isPlayedByOpponent(plays.get(address)!)) return;
      for (const { name } of game.inputs)
        if (game.session.isInputShown(name)) game.session.restoreInput(name);
    },
  };
}

const isAbout = (game: Game | null, { edits, setting }: GameVersion) =>
  edits === game?.edits && isSameSetting(setting, game.setting);

/** A notebook cannot tell the reader's code from the author's. */
const hasOwnEdits = ({ session, isEdited }: Game) => isLesson(session) && isEdited;

const writtenHint = ({ goal, edits, t }: Game): SearchResult => ({
  purpose: "hint",
  kind: "hint",
  edits,
  verdict: { headline: t("hintHeading"), text: goal.hint },
});

/** The hint or the solution that a search has found. */
function helpFrom(game: Game, purpose: Purpose, finding: GameSearchResult): Judgment {
  const { goal } = game;
  const verdict = verdictOn(finding, purpose, game);
  if (finding.kind === "failed" || finding.kind === "survived") return { kind: finding.kind, verdict };
  if (purpose === "hint" && finding.kind === "won") {
    // Other inputs, or the edits in a notebook, leave the author's idea intact if its solution still wins.
    const movesOf = (steps: StoredGoal["solution"] = []) =>
      JSON.stringify(parseScript(steps, game.stagings[finding.run]!));
    const isAuthors = goal.solution !== undefined && movesOf(finding.script) === movesOf(goal.solution);
    const isHintTrue = isAuthors && goal.hint !== undefined && !hasOwnEdits(game);
    return isHintTrue ? writtenHint(game) : { kind: "hint", verdict };
  }
  return { kind: "play", verdict, found: finding };
}
