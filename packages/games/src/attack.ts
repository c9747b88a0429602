/** Searches for the shortest play that wins a game, or that makes its code throw. */
import type { Attack, SearchExtent } from "@lightcone/contract";
import { movesIn } from "@lightcone/contract/moves";
import { reportProgress } from "@lightcone/opponent/plays/meters";
import type { Observer } from "@lightcone/opponent/plays/play";
import { getSearchDepth } from "@lightcone/opponent/plays/round-rules";
import type { Ending } from "@lightcone/opponent/rules/turns";
import { findReachedLimit } from "@lightcone/opponent/run-limits";
import type { Run } from "@lightcone/simulation";
import { goalOf, outcomeOf, type Position } from "./rules/position.ts";
import { horizonOf } from "./rules/timing.ts";
import { checkDuty } from "./duty.ts";
import { createGame, type Game } from "./game.ts";
import { enumeratePlays, measurePlay, type MoveSet } from "./plays.ts";
import { followScript, type Play } from "./script.ts";

export type AttackOptions = {
  readonly meter?: Observer | undefined;
  /** The limit of the work, in events. It is not a time, so that every machine gives the same verdict. */
  readonly effort?: number | undefined;
  /** False for a run whose inputs are already an attack. */
  readonly checksDuty?: boolean | undefined;
};

export const USUAL_EFFORT = 120_000;

/** The shares of the effort. Once an attack is known, a shorter one is worth only a short wait. */
const SHARES = { buttons: 0.3, everything: 0.7, shorter: 0.05 };

/** Null if the run has no goal. */
export function attack(
  run: Run,
  { meter, effort = USUAL_EFFORT, checksDuty = true }: AttackOptions = {},
): Attack | null {
  let plays = 0;
  const progress = reportProgress(meter, () => plays);
  const game = createGame(run, progress);
  const goal = goalOf(game.start);
  if (goal === undefined) return null;
  const solved = followScript(game, goal.solution ?? []);
  let best: Play | null = endsGame(solved.position) ? solved : null;
  // Most plays are only judged, which needs no picture.
  const undrawn = run.drawn({ view: () => ({}), narrate: () => undefined, moves: {} });
  const searched = { ...game, move: createGame(undrawn, progress).move };
  const moves = getSearchDepth(goal);
  const tried = { buttons: { plays: 0, moves: 0 }, everything: { plays: 0, moves: 0 } };
  for (const moveSet of ["buttons", "everything"] as const) {
    const maxMoves = best === null ? moves : movesIn(best.position.turns).length - 1;
    const share = best === null ? SHARES[moveSet] : SHARES.shorter;
    const { found, ...extent } = search(searched, moveSet, maxMoves, effort * share, () => plays++);
    tried[moveSet] = extent;
    best = found ?? best;
  }
  if (best !== null) {
    const { turns, thrown, execution } = best.position;
    const limit = findReachedLimit(execution);
    return {
      kind: outcomeOf(best.position) as Ending,
      turns,
      script: best.script,
      ...(thrown && { thrown }),
      ...(limit && { limit }),
    };
  }
  const dutyFailure = checksDuty ? checkDuty(run, progress) : null;
  if (dutyFailure !== null) return { kind: "idle", ...dutyFailure };
  return {
    kind: "survived",
    tried,
    moves,
    isFinished: tried.everything.moves === moves,
    hasTriedSolution: solved.problem === null && solved.script.length > 0,
    horizonMs: horizonOf(game.start) / 1_000,
  };
}

const endsGame = (position: Position) => !["open", "out of moves"].includes(outcomeOf(position));

function search(
  game: Game,
  moveSet: MoveSet,
  maxMoves: number,
  effort: number,
  onPlay: () => void,
): SearchExtent & { found?: Play } {
  let plays = 0;
  let moves = 0;
  let spent = 0;
  for (const play of enumeratePlays(game, moveSet, maxMoves)) {
    onPlay();
    if ("position" in play) {
      plays++;
      moves = play.position.turns.length - 1;
      if (endsGame(play.position)) return { plays, moves, found: play };
    }
    spent += measurePlay(play);
    if (spent > effort) return { plays, moves };
  }
  return { plays, moves: maxMoves };
}
