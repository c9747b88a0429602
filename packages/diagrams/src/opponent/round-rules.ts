/** Reads what the opponent of a second round may do, and what a repair must achieve. */
import { type Goal, Mistake, type Run } from "@lightcone/simulation";
import type { StoredMove } from "@lightcone/simulation/parts";
import { storedMove } from "@lightcone/simulation/stored-move";

export type Duty = NonNullable<NonNullable<Goal<unknown>["repair"]>["duties"]>[number];

/** For each turn of an attack, the moves to choose from. */
export type Plan = readonly (readonly StoredMove[])[];

export type RoundRules = {
  readonly goal: Goal<unknown>;
  readonly plans: readonly Plan[];
  /** The duties of all plays, and those that have a play of their own. */
  readonly always: readonly Duty[];
  readonly scripted: readonly { readonly duty: Duty; readonly moves: readonly StoredMove[] }[];
};

/** Null if the goal lists no attacks. Throws a `Mistake` for the name of an unknown move. */
export function roundRulesOf({ protocol: { picture } }: Run): RoundRules | null {
  const goal = picture?.goal;
  if (typeof goal !== "object" || goal.repair?.attacks === undefined) return null;
  const { attacks, moves, duties = [] } = goal.repair;
  const known = Object.entries({ ...picture?.moves, ...moves }).map(([name, move]) => storedMove(name, move));
  function moveCalled(wanted: string): StoredMove {
    const move = known.find(({ name }) => name === wanted);
    if (move !== undefined) return move;
    throw new Mistake(
      `goal.repair names the unknown move “${wanted}”. Use the text of a button, or add the move to repair.moves.`,
    );
  }
  return {
    goal,
    plans: attacks.map((attack) => attack.map((names) => [names].flat().map(moveCalled))),
    always: duties.filter(({ play }) => play === "any"),
    scripted: duties.flatMap((duty) =>
      duty.play === "any" ? [] : { duty, moves: (duty.play ?? []).map(moveCalled) },
    ),
  };
}
