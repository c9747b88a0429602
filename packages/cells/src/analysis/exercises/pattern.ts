/** How an answer fails, in a form that is the same for other answers with its mistake. `record` and the page share this. */
import type { Probe } from "@lightcone/base";
import { listReasons, rankReasons } from "./feedback.ts";
import { hashText } from "./hash.ts";

export type Pattern = {
  readonly hash: string;
  /** Otherwise the hash covers only the results of the checks, which different mistakes can share. */
  readonly hasFailedProbe: boolean;
};

/** The probes to replay after a failure. A check that has passed needs none, and one that was skipped may not be safe to run. */
export function selectProbes(
  findings: readonly { readonly id: string; readonly passes: boolean; readonly skipped?: true | undefined }[],
  probes: readonly Probe[],
): readonly Probe[] {
  const failing = findings.filter(({ passes, skipped }) => !passes && !skipped).map(({ id }) => id);
  return probes.filter(({ check }) => check === undefined || failing.includes(check));
}

/**
 * @param signature that of the verdict
 * @param replayed the signature of the replay of these probes
 */
export function toPattern(signature: string, probes: readonly Probe[], replayed: string): Pattern {
  const hasFailedProbe = listReasons(replayed).length > 0;
  // After the first failure, the opponent searches only briefly, so it breaks the other checks of a scene by luck.
  const isOfScene = probes.some(({ check }) => check === undefined);
  const failures = isOfScene && hasFailedProbe ? rankReasons(signature)[0] : signature;
  return { hash: hashText(`${failures} ${replayed}`), hasFailedProbe };
}
