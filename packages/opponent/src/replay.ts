/** Repeats an attack against other code. It finds each move by its name, because the old edits could strike other messages. */
import {
  goalOf,
  movesIn,
  notation,
  outcomeOf,
  type Position,
  struckBy,
  type Turn,
} from "@lightcone/diagrams/game";
import type { Meter, Run } from "@lightcone/simulation";
import { isReplayQuestion, type Replay } from "./replay-question.ts";
import { PATIENCE } from "./round-plays.ts";
import { strikesSameCall } from "./same-call.ts";
import { follow } from "./script.ts";
import { stepsMovedBy } from "./script-moves.ts";
import { choiceFor } from "./script-of.ts";
import { settle } from "./settle.ts";
import { freeOfCharge, type Table, tableFor } from "./table.ts";

/** Null if the question is about no game among these runs, or if the play gets no verdict. */
export function answerReplay(runs: readonly Run[], question: unknown, meter: Meter): Replay | null {
  if (!isReplayQuestion(question)) return null;
  const run = runs[question.run];
  if (run === undefined) return null;
  const table = tableFor(run, freeOfCharge(meter));
  if (goalOf(table.start) === undefined) return null;
  const { position: played, skipped } =
    question.turns === null ? repeatSolution(table) : repeatTurns(table, question.turns);
  // A repair that is only slow must not lose to the horizon here, after it has survived the search.
  const hasClocks = run.options.model.clocks.kind !== "none";
  const position = goalOf(played)!.hasChecks ? settle(table, played, PATIENCE.plain, { hasClocks }) : played;
  const outcome = outcomeOf(position);
  if (outcome === "threw" || outcome === "unjudged") return null;
  return {
    isWon: outcome === "won",
    turns: position.turns,
    script: position.turns.map(({ name }) => name),
    skipped: [...skipped.filter((name) => name !== notation.keepRunning), ...missesIn(position)],
  };
}

/** A move can aim at a message that is still to come, and that a later move then prevents. */
const missesIn = ({ turns, execution }: Position): string[] =>
  movesIn(turns)
    .filter(({ edits }) =>
      edits.every(({ edit }) => "nth" in edit && struckBy(execution, edit) === undefined),
    )
    .map(({ name }) => name);

function repeatTurns(table: Table, turns: readonly Turn[]) {
  const skipped: string[] = [];
  let position = table.start;
  for (const turn of turns) {
    const choice =
      choiceFor(position, turn) ?? choiceFor(position, turn, (offer) => strikesSameCall(offer, turn));
    const next = choice && table.move(position, choice.offer);
    if (next === null || typeof next === "string") skipped.push(turn.name);
    else position = next;
  }
  return { position, skipped };
}

function repeatSolution(table: Table) {
  const entries = (goalOf(table.start)!.solution ?? []).filter((step) => typeof step === "string");
  const skipped: string[] = [];
  let play = follow(table, entries);
  while (play.problem !== null) {
    skipped.push(...entries.splice(play.script.length, 1).filter((entry) => stepsMovedBy(entry) === 0));
    play = follow(table, entries);
  }
  return { position: play.position, skipped };
}
