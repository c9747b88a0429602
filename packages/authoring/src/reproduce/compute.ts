import {
  judgeRow,
  type Claim,
  type Computed,
  type Judgement,
  type Parameters,
} from "@lightcone/protocols/claim";
import { Mistake } from "@lightcone/simulation";
import { claimsOf } from "./load-claims.ts";

/** The id of a claim, and the modules of the claims. A claim contains functions, which cannot be sent to a thread. */
type Named = { readonly modules: readonly string[]; readonly id: string };

/** Computes one published row, with changed parameters. */
export type RowTask = Named & { readonly row: number; readonly changed: Parameters };

/** Computes the figures for any parameters. */
export type FiguresTask = Named & { readonly parameters: Parameters };

/** The result, or the mistake in the parameters. A thrown error would lose its class on the way between threads. */
export type Answer<Result> = { readonly result: Result } | { readonly mistake: string };

export const row = ({ row, changed, ...named }: RowTask): Promise<Answer<readonly Judgement[]>> =>
  answer(named, (claim) => judgeRow(claim, claim.published[row]!, changed));

export const figures = ({ parameters, ...named }: FiguresTask): Promise<Answer<Computed>> =>
  answer(named, (claim) => claim.compute(parameters));

async function answer<Result>(
  { modules, id }: Named,
  compute: (claim: Claim) => Result,
): Promise<Answer<Result>> {
  const claim = (await claimsOf(modules)).find((each) => each.id === id)!;
  try {
    return { result: compute(claim) };
  } catch (error) {
    if (error instanceof Mistake) return { mistake: error.message };
    throw error;
  }
}
