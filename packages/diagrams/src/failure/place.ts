/** Finds the place in its run at which a check fails. */
import type { Finding, ShownExecution, ShownHistory } from "@lightcone/contract";
import { failingRunOf } from "./finding.ts";

/** What the scene of a finding needs besides its run and its headline. `event` is a number in the whole run. */
export function placeOfFailure(finding: Finding) {
  const { account, shows } = finding;
  return {
    event: account?.event ?? shows?.event ?? failingEventIn(failingRunOf(finding)),
    isChosen: isEventChosen(finding),
    culprit: account?.node,
    historyVerdict: historyOf(finding)?.verdict ?? undefined,
  };
}

/** The history that a check has judged, if any. */
export const historyOf = ({ account, shows }: Finding): ShownHistory | null =>
  account?.checked ?? (shows?.type === "history" ? shows.data : null);

function isEventChosen({ account, shows }: Finding): boolean | undefined {
  if (account?.isStall === true) return false;
  return shows?.event === undefined ? undefined : true;
}

/** The first violation of an execution, or else its last event. */
function failingEventIn(execution: ShownExecution | null): number {
  if (execution === null) return 0;
  const { violations, skipped = 0, total } = execution;
  return violations[0] ? skipped + violations[0].event : total - 1;
}
