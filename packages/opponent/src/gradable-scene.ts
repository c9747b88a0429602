import { Mistake, Run } from "@lightcone/simulation";

/** Throws a `Mistake` if the value is not a scene that can be a task. */
export function requireGradableScene(value: unknown): Run {
  if (!(value instanceof Run))
    throw new Mistake(
      "The scene of an exercise must end with one run that has checks, as in simulate(...).drawn({ checks }).",
    );
  const run = value as Run;
  const { checks, goal } = run.protocol.picture ?? {};
  if (checks === undefined)
    throw new Mistake(
      "The scene has no checks, so it cannot judge an answer: add them with drawn({ checks }).",
    );
  if (typeof goal !== "object") return run;
  if (goal.repair?.proof !== undefined)
    throw new Mistake(
      "The scene's second round has a proof that no repair exists, so it cannot be a task: remove the proof or the exercise.",
    );
  // Such a win shows no flaw in the code, so only the checks count.
  const { when: _when, atEnd: _atEnd, won: _won, ...rules } = goal;
  return goal.attack === false ? run.drawn({ goal: rules }) : run;
}
