/** Names the faults of the opponent's search as moves, so that the reader can repeat them. */
import type { Counterexample, ForkEdit, Turn } from "@lightcone/contract";
import { movesIn } from "@lightcone/contract/moves";
import { describeFault, isLostWithCrash, onMessage } from "@lightcone/diagrams/executions";
import { notate, notation } from "@lightcone/diagrams/game";
import { instantAt, messageName } from "@lightcone/diagrams/scene";
import { listCallsInFlight } from "@lightcone/opponent/plays/crash-losses";
import type { Refutation } from "@lightcone/opponent/plays/judge-play";
import { waiveBudget } from "@lightcone/opponent/plays/meters";
import type { OpponentMove, OpponentTurn } from "@lightcone/opponent/plays/play";
import { struckBy } from "@lightcone/opponent/rules/messages";
import type { Edit } from "@lightcone/opponent/rules/turns";
import { type Execution, type Meter, replay, type Run } from "@lightcone/simulation";
import { untilException } from "@lightcone/simulation/parts";
import { messageMoveName } from "./rules/menus.ts";
import type { Position } from "./rules/position.ts";
import { createGame, type Game } from "./game.ts";

/** @param runs the scene's own run, and then its cases */
export function nameCounterexample(runs: readonly Run[], found: Refutation, meter: Meter): Counterexample {
  const turns = nameTurns(
    () => createGame(findRefutedRun(runs, found, meter), waiveBudget(meter)),
    found.turns,
  );
  const script = movesIn(turns).map(({ name, now }) => `${name} @${now.micros / 1_000}ms`);
  return { ...found, turns, script };
}

/** The run in which the moves of a counterexample are made. */
export function findRefutedRun(
  runs: readonly Run[],
  found: Pick<Refutation, "case" | "choiceSeed">,
  meter: Meter,
): Run {
  const { choiceSeed } = found;
  const scene = runs[found.case === undefined ? 0 : found.case + 1]!;
  if (choiceSeed === undefined) return scene;
  return untilException(() => replay(scene, { choiceSeed }, waiveBudget(meter)));
}

/** Turns of the reader or of a script keep their names. Only a move of the search needs the game. */
export function nameTurns(openGame: () => Game, turns: readonly OpponentTurn[]): Turn[] {
  let game: Game | undefined;
  const named: Turn[] = [];
  for (const turn of turns) {
    const { move, now, until } = turn;
    if (move === undefined) {
      named.push("name" in turn ? (turn as Turn) : keepRunning(until));
      continue;
    }
    game ??= openGame();
    const last = named.at(-1) ?? keepRunning(game.start.execution.endedAt);
    const before = game.after([
      ...named.slice(0, -1),
      { ...last, until: Math.max(last.until, now.micros + 1) },
    ]);
    named.push(nameTurn(before, move, turn));
  }
  return named;
}

export const losesCalls = ({ edits }: Pick<Turn, "edits">): boolean =>
  edits.some(({ edit }) => isLostWithCrash(edit));

/** The form of a move in which its crash loses these calls. A script finds a move by its name, so equal calls get numbers. */
export function nameCallLoss(
  { execution, staging }: Position,
  move: Omit<Turn, "until">,
  lost: readonly number[],
): Omit<Turn, "until"> {
  const { at } = move.edits[0]!;
  const losses = lost.map((call) => ({ ...onMessage.loseWithCrash(execution, call), at }));
  const withName = (name: string) => ({ name, now: move.now, edits: [...losses, ...move.edits] });
  if (lost.length > 1) return withName(notate("losingAllCalls", { move: move.name }));
  const nameLoss = (call: number) =>
    notate("losingCall", { move: move.name, call: messageName(staging, call, notate) });
  const name = nameLoss(lost[0]!);
  const number =
    listCallsInFlight(execution, move)
      .filter((call) => nameLoss(call) === name)
      .indexOf(lost[0]!) + 1;
  return withName(number > 1 ? notate("numbered", { name, number }) : name);
}

const keepRunning = (until: number): Turn => ({
  name: notation.keepRunning,
  now: { micros: 0, event: 0 },
  edits: [],
  until,
});

function nameTurn(before: Position, move: OpponentMove, turn: OpponentTurn): Turn {
  const { execution, staging } = before;
  const { micros } = turn.now;
  const now = { ...instantAt(staging.layout, micros), micros };
  const all = turn.edits.map(({ edit }) => edit);
  const own = all.filter((edit) => !isLostWithCrash(edit));
  const edits = own.map((edit): ForkEdit => ({ at: now.event, edit, words: describeEdit(execution, edit) }));
  const plain = { name: nameMove(before, move, own[0]!), now, edits };
  const lost = all.filter(isLostWithCrash).map((edit) => findEnvelope(execution, edit));
  return { ...(lost.length === 0 ? plain : nameCallLoss(before, plain, lost)), until: turn.until };
}

function nameMove({ execution, staging }: Position, { name, actions }: OpponentMove, first: Edit): string {
  const { kind, targets } = actions[0]!;
  if (actions.length === 1 && (kind === "lose" || kind === "delay"))
    return messageMoveName(staging, kind, findEnvelope(execution, first));
  if (name !== undefined) return name;
  const [node, to] = targets as [string, string?];
  if (to !== undefined)
    return notate(kind === "cut" ? "cutLinkBetween" : "repairLinkBetween", { from: node, to });
  if (kind === "repair") return notate("reconnectNode", { node });
  return notate(`${kind as "crash" | "restart" | "isolate"}Node`, { node });
}

function describeEdit(execution: Execution, edit: Edit): string {
  const envelope = findEnvelope(execution, edit);
  if (envelope === -1) return describeFault(edit);
  return (
    edit.kind === "delay"
      ? onMessage.delay(execution, envelope, edit.forMs)
      : onMessage.lose(execution, envelope)
  ).words;
}

/** -1 if the edit strikes no message of this run. */
const findEnvelope = (execution: Execution, edit: Edit): number =>
  "nth" in edit ? execution.envelopes.indexOf(struckBy(execution, edit)!) : -1;
