/** Repeats an attack against other code. It finds each move by its name, because the old edits could affect other messages. */
import type { AnswerData, ReplayQuestion } from "@lightcone/contract";
import { movesIn } from "@lightcone/contract/moves";
import { notation, type Turn } from "@lightcone/diagrams/game";
import { waiveBudget } from "@lightcone/opponent/plays/meters";
import { createSimulator } from "@lightcone/opponent/plays/play";
import { settle, SETTLE_LIMITS } from "@lightcone/opponent/plays/settle";
import { struckBy } from "@lightcone/opponent/rules/messages";
import { findEnding } from "@lightcone/opponent/rules/turns";
import type { Meter, Run } from "@lightcone/simulation";
import { goalOf, outcomeOf, type Position } from "./rules/position.ts";
import { createGame, type Game } from "./game.ts";
import { targetsSameCall } from "./same-call.ts";
import { followScript } from "./script.ts";
import { parseStepOffset } from "./script-moves.ts";
import { findChoice } from "./write-script.ts";
import { nameTurns } from "./name-turns.ts";

/** Null if the question is about no game among these runs, or if the play gets no verdict. */
export function answerReplay(
  runs: readonly Run[],
  question: ReplayQuestion,
  meter: Meter,
): AnswerData["replay"] | null {
  const run = runs[question.run];
  if (run === undefined) return null;
  const game = createGame(run, waiveBudget(meter));
  if (goalOf(game.start) === undefined) return null;
  const { position: played, skipped } =
    question.turns === null ? repeatSolution(game) : repeatTurns(game, question.turns);
  // A repair that is only slow must not lose to the horizon here, after it has survived the search.
  const position = goalOf(played)!.hasChecks ? settlePosition(run, game, played, meter) : played;
  const outcome = outcomeOf(position);
  if (outcome === "threw" || outcome === "unjudged") return null;
  return {
    isWon: outcome === "won",
    turns: position.turns,
    script: position.turns.map(({ name }) => name),
    skipped: [...skipped.filter((name) => name !== notation.keepRunning), ...findMissedMoves(position)],
  };
}

function settlePosition(run: Run, game: Game, played: Position, meter: Meter): Position {
  const simulator = createSimulator(run, waiveBudget(meter));
  const hasClocks = run.options.model.clocks.kind !== "none";
  const play = {
    turns: played.turns,
    execution: played.execution,
    ending: findEnding(game.start.execution, played.execution),
    thrown: played.thrown,
  };
  const { turns } = settle(simulator, play, SETTLE_LIMITS.plain, { hasClocks });
  return turns === played.turns ? played : game.after(nameTurns(() => game, turns));
}

/** A move can aim at a message that is still to come, and that a later move then prevents. */
const findMissedMoves = ({ turns, execution }: Position): string[] =>
  movesIn(turns)
    .filter(({ edits }) =>
      edits.every(({ edit }) => "nth" in edit && struckBy(execution, edit) === undefined),
    )
    .map(({ name }) => name);

function repeatTurns(game: Game, turns: readonly Turn[]) {
  const skipped: string[] = [];
  let position = game.start;
  for (const turn of turns) {
    const choice =
      findChoice(position, turn) ?? findChoice(position, turn, (offer) => targetsSameCall(offer, turn));
    const next = choice && game.move(position, choice.offer);
    if (next === null || typeof next === "string") skipped.push(turn.name);
    else position = next;
  }
  return { position, skipped };
}

function repeatSolution(game: Game) {
  const entries = (goalOf(game.start)!.solution ?? []).filter((step) => typeof step === "string");
  const skipped: string[] = [];
  let play = followScript(game, entries);
  while (play.problem !== null) {
    skipped.push(...entries.splice(play.script.length, 1).filter((entry) => parseStepOffset(entry) === 0));
    play = followScript(game, entries);
  }
  return { position: play.position, skipped };
}
