/** Finds the place in its run at which a check fails. */
import type { ShownHistory } from "../shown/history.ts";
import { failingRunOf, type Finding } from "./finding.ts";

/** What the scene of a finding needs besides its run and its headline. `event` is a number in the whole run. */
export function placeOfFailure(finding: Finding) {
  const { account, shows } = finding;
  return {
    event: account?.event ?? shows?.event ?? failingEventIn(failingRunOf(finding) ?? {}),
    isChosen: isEventChosen(finding),
    historyVerdict: (historyOf(finding) as ShownHistory | null)?.verdict ?? undefined,
  };
}

/** The history that a check has judged, if any. The picture checks the data. */
export const historyOf = ({ account, shows }: Finding): unknown =>
  account?.checked ?? (shows?.type === "history" ? shows.data : null);

function isEventChosen({ account, shows }: Finding): boolean | undefined {
  if (account?.isStall === true) return false;
  return shows?.event === undefined ? undefined : true;
}

/** The first violation of an execution, or else its last event. */
function failingEventIn(data: object): number {
  const {
    violations,
    skipped = 0,
    total = 1,
  } = data as { violations?: { event: number }[]; skipped?: number; total?: number };
  const violation = violations?.[0]?.event;
  if (![violation ?? 0, skipped, total].every(Number.isInteger)) return 0;
  return violation === undefined ? total - 1 : skipped + violation;
}
