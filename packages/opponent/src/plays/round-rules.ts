/** Reads what the opponent of a second round may do. */
import type { OtherRules } from "@lightcone/contract";
import { type Goal, Mistake, type Run } from "@lightcone/simulation";
import { goalWithChecks, type StoredMove } from "@lightcone/simulation/parts";
import { storedMove } from "@lightcone/simulation/stored-move";
import { listAllowedMoves } from "./allowed-moves.ts";
import { Demands } from "./demands.ts";
import type { OpponentMove } from "./play.ts";

/** For each turn of an attack, the moves to choose from. */
export type Plan = readonly (readonly OpponentMove[])[];

export type RoundRules = {
  readonly goal: Goal<unknown>;
  readonly plans: readonly Plan[];
  readonly hasChecks: boolean;
  /** Whether the author has listed the attacks, each of which must then be possible. */
  readonly listsAttacks: boolean;
  /** Whether the plans are those with long delays. */
  readonly hasLongDelays?: boolean;
  readonly demands: Demands;
};

/** Null for a scene with neither checks nor attacks. Throws a `Mistake` for the name of an unknown move. */
export function readRoundRules(run: Run, demands = new Demands()): RoundRules | null {
  const { picture = {} } = run.protocol;
  const hasChecks = picture.checks !== undefined;
  const goal = resolveGoal(run);
  if (goal?.repair?.attacks === undefined)
    return hasChecks ? deriveRulesFromChecks(run, goal, demands) : null;
  const { attacks, moves } = goal.repair;
  const known = Object.entries({ ...picture.moves, ...moves }).map(([name, move]) => storedMove(name, move));
  function requireMove(wanted: string): StoredMove {
    const move = known.find(({ name }) => name === wanted);
    if (move !== undefined) return move;
    throw new Mistake(
      `goal.repair names the unknown move “${wanted}”. Use the text of a button, or add the move to repair.moves.`,
    );
  }
  return {
    goal,
    plans: attacks.map((attack) => attack.map((names) => [names].flat().map(requireMove))),
    hasChecks,
    listsAttacks: true,
    demands,
  };
}

/** The goal of a run, with the defaults that its checks imply. */
export function resolveGoal({ protocol }: Run): Goal<unknown> | undefined {
  const { picture = {} } = protocol;
  const goal = picture.checks === undefined ? picture.goal : goalWithChecks(picture, protocol);
  return typeof goal === "string" ? { text: goal } : (goal as Goal<unknown> | undefined);
}

/** `lightcone check` tries other rules to find the cause of a problem. */
export function overrideRules(run: Run, rules: OtherRules | undefined): Run {
  const goal = run.protocol.picture?.goal;
  return rules === undefined || typeof goal !== "object" ? run : run.drawn({ goal: { ...goal, ...rules } });
}

/** The opponent has the reader's moves, in any order. Without a goal it has none. */
function deriveRulesFromChecks(run: Run, goal: Goal<unknown> | undefined, demands: Demands): RoundRules {
  const rules = { hasChecks: true, listsAttacks: false, demands };
  if (goal === undefined) return { ...rules, goal: { text: "" }, plans: [] };
  const choices = listAllowedMoves(run, goal);
  // Each turn begins with another move, so that two customers are tried before the same one twice.
  const plan = Array.from({ length: getSearchDepth(goal) }, (_, turn) =>
    choices.map((_move, index) => choices[(turn + index) % choices.length]!),
  );
  return { ...rules, goal, plans: choices.length === 0 ? [] : [plan] };
}

/** The moves to try in a game without a limit, unless its solution has more. */
const USUAL_MOVES = 3;

/** The entries of a solution that only move through the run. */
const STEPS = ["Next", "Back"];

/** The number of moves up to which a game is searched. */
export function getSearchDepth({
  moves,
  solution = [],
}: Pick<Goal<unknown>, "moves" | "solution"> = {}): number {
  const solving = solution.filter((step) => typeof step === "string" && !STEPS.includes(step));
  return moves ?? Math.max(USUAL_MOVES, solving.length);
}
