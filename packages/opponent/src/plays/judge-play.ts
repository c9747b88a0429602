/** Reads the outcome of a play. */
import type { Counterexample } from "@lightcone/contract";
import { findReachedLimit } from "../run-limits.ts";
import type { OpponentTurn, Play } from "./play.ts";

type WithoutNames<One> = One extends unknown ? Omit<One, "turns" | "script"> : never;

/** A counterexample whose moves have no names yet. */
export type Refutation = WithoutNames<Counterexample> & { readonly turns: readonly OpponentTurn[] };

/** Null if the code has done its job. */
export function judgePlay(play: Play): Refutation | null {
  const { execution, ending, thrown } = play;
  const limit = findReachedLimit(execution);
  if (ending !== null)
    return { kind: ending, ...readFacts(play), ...(thrown && { thrown }), ...(limit && { limit }) };
  const duty = findComplaint(play);
  return duty === undefined ? null : { kind: "idle", duty, ...readFacts(play) };
}

export function readFacts(play: Play) {
  const { turns, execution } = play;
  const failed = listFailedChecks(play);
  return { turns, ...(failed.length > 0 && { failedChecks: failed, events: execution.total }) };
}

/** The indexes of the checks that fail. */
export const listFailedChecks = ({ execution }: Play): number[] =>
  (execution.appearance?.checks ?? []).flatMap(({ failure }, index) => (failure ? index : []));

/** The complaint of the first check that fails. */
function findComplaint({ execution }: Play): string | undefined {
  return execution.appearance?.checks?.find(({ failure }) => failure)?.failure?.says;
}
