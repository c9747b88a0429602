import type { Probe } from "@lightcone/base";
import { type Pattern, selectProbes, toPattern } from "@lightcone/cells/exercises";
import { judgmentIn } from "@lightcone/contract";
import type { CellResult } from "./result.ts";

/**
 * The pattern of an answer that has failed. The probes get a run of their own, so nothing in them can change the verdict.
 * Undefined if that run is stopped or fails.
 */
export async function findPattern(
  result: CellResult,
  known: readonly Probe[],
  replay: (probes: readonly Probe[]) => Promise<CellResult>,
): Promise<Pattern | undefined> {
  const judgment = judgmentIn(result);
  if (judgment === null || judgment.passes) return undefined;
  const probes = selectProbes(judgment.findings, known);
  const replayed = probes.length === 0 ? "" : judgmentIn(await replay(probes))?.signature;
  return replayed === undefined ? undefined : toPattern(judgment.signature, probes, replayed);
}
